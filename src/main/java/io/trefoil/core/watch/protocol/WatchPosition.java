package io.trefoil.core.watch.protocol;

import io.trefoil.core.model.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How far a watcher has come in the change log of every voter. With its position, a watcher can
/// resume at any node.
///
/// Clients get it as an opaque text: `epoch[-joined]`, then `.node-run-after[x]` for each mark,
/// where `x` means that the mark is not whole.
///
/// @param epoch the map's epoch when the watcher last listed its keys, or was renewed
/// @param joined a voter's log counts only for the partitions that the voter joined in this epoch
///   or before. It is below `epoch` if the watcher started while new replicas were being filled
/// @param marks the watcher's place in each voter's log
public record WatchPosition(long epoch, long joined, Map<NodeId, Mark> marks) {

  private static final Pattern MARK =
      Pattern.compile("([0-9a-f]{16})-([0-9]{1,18})-([0-9]{1,18})(x?)");

  /// A watcher's place in one voter's log.
  ///
  /// @param run the voter's run. A later run may continue its log
  /// @param after the number of a change. No change of the watcher's keys up to this number is
  ///   still waiting for a quorum
  /// @param isWhole whether the log was followed without a gap since the watcher listed its keys
  public record Mark(long run, long after, boolean isWhole) {

    private static Mark of(MatchResult text) {
      long after = Long.parseLong(text.group(3));
      return new Mark(Long.parseLong(text.group(2)), after, text.group(4).isEmpty());
    }

    @Override
    public String toString() {
      return run + "-" + after + (isWhole ? "" : "x");
    }
  }

  /// Parses the text that [#toString] writes; empty if the text has another form.
  public static Optional<WatchPosition> parse(String text) {
    String[] parts = text.split("\\.", -1);
    if (!parts[0].matches("[0-9]{1,18}(-[0-9]{1,18})?")) {
      return Optional.empty();
    }
    Map<NodeId, Mark> marks = new LinkedHashMap<>();
    for (int i = 1; i < parts.length; i++) {
      Matcher mark = MARK.matcher(parts[i]);
      if (!mark.matches()) {
        return Optional.empty();
      }
      marks.put(NodeId.parse(mark.group(1)), Mark.of(mark));
    }
    String[] epochs = parts[0].split("-", -1);
    long joined = Long.parseLong(epochs[epochs.length - 1]);
    return Optional.of(new WatchPosition(Long.parseLong(epochs[0]), joined, marks));
  }

  @Override
  public String toString() {
    var text = new StringJoiner(".").add(epoch + (joined == epoch ? "" : "-" + joined));
    marks.forEach((node, mark) -> text.add(node + "-" + mark));
    return text.toString();
  }
}
