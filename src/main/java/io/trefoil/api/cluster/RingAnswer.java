package io.trefoil.api.cluster;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.trefoil.runtime.view.RingView;
import io.trefoil.service.problem.JsonFormat;
import java.util.List;
import java.util.Map;

/// The ring as compact JSON. Members are listed once; the other lists refer to them by their index,
/// from 0.
///
/// @param epoch the epoch of the map; 0 while none is known, and then the lists are empty
/// @param partitions how many partitions there are
/// @param replication how many replicas each key should have
/// @param members in order of id
/// @param voters for each partition, the indexes of its voters in ring order
/// @param moving for each moving partition, the indexes of its next voters
/// @param conditions the states that a partition can be in, from best to worst
/// @param health for each partition, an index into `conditions`
@RegisterForReflection
public record RingAnswer(
    long epoch,
    int partitions,
    int replication,
    List<Member> members,
    List<List<Integer>> voters,
    Map<Integer, List<Integer>> moving,
    List<String> conditions,
    List<Integer> health) {

  /// The part of the ring that one member stores.
  ///
  /// @param name the operator's name for it
  /// @param id its identity, 16 hexadecimal digits
  /// @param zone its failure domain; empty if none was named
  /// @param weight its share relative to others
  /// @param status active, leaving, evicted or lost
  /// @param primaries for how many partitions it is the first voter, once all moves are complete
  /// @param replicas for how many partitions it votes, once all moves are complete
  /// @param share its fraction of all replicas, 0 to 1, rounded to four decimal places
  @RegisterForReflection
  public record Member(
      String name,
      String id,
      String zone,
      int weight,
      String status,
      int primaries,
      int replicas,
      double share) {

    private static Member of(RingView.Share share) {
      return new Member(
          share.name(),
          share.id().toString(),
          share.zone(),
          share.weight(),
          JsonFormat.label(share.status()),
          share.primaries(),
          share.replicas(),
          JsonFormat.rounded(share.share()));
    }
  }

  /// Converts a view.
  static RingAnswer of(RingView view) {
    return new RingAnswer(
        view.epoch(),
        view.voters().size(),
        view.replication(),
        view.members().stream().map(Member::of).toList(),
        view.voters(),
        view.moving(),
        List.of("fullyReplicated", "unverified", "underReplicated", "unavailable"),
        view.health().stream().map(Enum::ordinal).toList());
  }
}
