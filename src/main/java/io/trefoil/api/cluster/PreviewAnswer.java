package io.trefoil.api.cluster;

import io.trefoil.runtime.view.PreviewView;
import io.trefoil.service.problem.JsonFormat;
import java.util.List;

/// How much data a change of members would move, as JSON.
///
/// @param epoch the epoch of the map that was used
/// @param partitions how many partitions would get a new voter
/// @param newReplicas how many new replicas would be made
/// @param total how many replicas there would be in all
/// @param bytes about how many bytes the new replicas have; null if unknown
/// @param peakToMean the largest number of partitions on a member, divided by the mean
/// @param members how many partitions each member would store, in order of name
/// @param keys about how many keys would be copied; null if unknown
/// @param moves the partitions that would get a new voter, in their order
public record PreviewAnswer(
    long epoch,
    int partitions,
    int newReplicas,
    int total,
    Long bytes,
    PeakToMean peakToMean,
    List<PreviewView.Share> members,
    Long keys,
    List<PreviewView.Move> moves) {

  /// How evenly partitions are distributed; 1 is perfect.
  ///
  /// @param before the present value
  /// @param after the value after the change
  public record PeakToMean(double before, double after) {}

  /// Converts a view.
  static PreviewAnswer of(PreviewView view) {
    return new PreviewAnswer(
        view.epoch(),
        view.partitions(),
        view.newReplicas(),
        view.total(),
        view.bytes().orElse(null),
        new PeakToMean(
            JsonFormat.rounded(view.peakToMeanBefore()),
            JsonFormat.rounded(view.peakToMeanAfter())),
        view.shares(),
        view.keys().orElse(null),
        view.moves());
  }
}
