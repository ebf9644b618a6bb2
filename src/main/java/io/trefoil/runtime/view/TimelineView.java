package io.trefoil.runtime.view;

import io.trefoil.core.model.report.TimelineEntry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The recent events of the cluster that one node knows of, for `GET /v1/cluster/timeline`.
///
/// @param events the oldest first
/// @param last the highest id that this node has assigned
/// @param missing the names of the members whose latest events are not known
/// @param since when this node started, in ISO 8601; it knows only some of the earlier events
public record TimelineView(List<Line> events, long last, List<String> missing, String since) {

  /// The same timeline without the clients and prefixes that a viewer may not know.
  public TimelineView seenBy(Viewer viewer) {
    return new TimelineView(
        events.stream().map(line -> line.seenBy(viewer)).toList(), last, missing, since);
  }

  /// One event. The components from `member` on are empty where they do not apply.
  ///
  /// @param id rises in the order in which this node learned of the events
  /// @param time in ISO 8601
  /// @param node the name of the node that recorded the event
  /// @param member the name of the member that the event is about
  /// @param by the client that gave the admin command, or began the bulk operation
  /// @param outcome `done`, `refused` or `unknown`
  /// @param address where the client of a bulk operation is
  /// @param prefix the keys of a bulk operation
  public record Line(
      long id,
      String time,
      String kind,
      TimelineEntry.Severity level,
      String message,
      String node,
      Optional<String> member,
      Optional<String> command,
      Optional<String> by,
      Optional<String> outcome,
      Optional<String> address,
      Optional<String> prefix) {

    /// The line for an entry that the named node recorded.
    public static Line of(long id, String node, TimelineEntry entry) {
      return new Line(
          id,
          Instant.ofEpochMilli(entry.millis()).toString(),
          entry.kind(),
          entry.severity(),
          entry.message(),
          node,
          Optional.ofNullable(entry.fields().get("member")),
          Optional.ofNullable(entry.fields().get("command")),
          Optional.ofNullable(entry.fields().get("by")),
          Optional.ofNullable(entry.fields().get("outcome")),
          Optional.ofNullable(entry.fields().get("address")),
          Optional.ofNullable(entry.fields().get("prefix")));
    }

    private Line seenBy(Viewer viewer) {
      return new Line(
          id,
          time,
          kind,
          level,
          message,
          node,
          member,
          command,
          by.flatMap(viewer::client),
          outcome,
          address.flatMap(viewer::client),
          prefix.flatMap(viewer::key));
    }
  }
}
