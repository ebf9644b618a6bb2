package io.trefoil.api.cluster;

import io.trefoil.runtime.view.TimelineView;
import io.trefoil.service.problem.JsonFormat;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// A [TimelineView] as JSON.
public record TimelineAnswer(List<Happening> events, long last, List<String> missing) {

  /// One event. The fields from `member` on are null where they do not apply.
  ///
  /// @param time in ISO 8601
  /// @param level info, warning or error
  /// @param node the name of the node that noted it
  /// @param member the name of the member that it is about
  /// @param by who gave the order; only operators are told
  /// @param outcome done, refused or unknown
  public record Happening(
      long id,
      String time,
      String kind,
      String level,
      String message,
      String node,
      String member,
      String order,
      String by,
      String outcome) {

    static Happening of(TimelineView.Line line, boolean isForOperator) {
      var entry = line.entry();
      Map<String, String> fields = entry.fields();
      return new Happening(
          line.id(),
          Instant.ofEpochMilli(entry.millis()).toString(),
          entry.kind(),
          JsonFormat.label(entry.severity()),
          entry.message(),
          line.node(),
          fields.get("member"),
          fields.get("order"),
          isForOperator ? fields.get("by") : null,
          fields.get("outcome"));
    }
  }

  static TimelineAnswer of(TimelineView view, boolean isForOperator) {
    return new TimelineAnswer(
        view.lines().stream().map(line -> Happening.of(line, isForOperator)).toList(),
        view.last(),
        view.missing());
  }
}
