package io.trefoil.core.watch.protocol;

import io.trefoil.core.model.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How far a watcher has come in the changes of every node. With it the watcher can go on at any
/// other node.
///
/// @param epoch the map's epoch when the watcher began
/// @param joined a node's log counts for the partitions that it joined in this epoch or before
/// @param marks by node
public record WatchPosition(long epoch, long joined, Map<NodeId, Mark> marks) {

  private static final Pattern MARK =
      Pattern.compile("([0-9a-f]{16})-([0-9]{1,18})-([0-9]{1,18})(x?)");

  /// A place in one node's log.
  ///
  /// @param run the run of the node
  /// @param after the watcher knows the end of all changes up to this number
  /// @param isWhole whether no change of the node was missed since the beginning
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

  /// Reads what [#toString] wrote; empty if the text is something else.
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
