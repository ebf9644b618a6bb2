package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.console.JsonTable;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The answer of `GET /v1/cluster/timeline` for people.
final class EventList {

  private EventList() {}

  /// One line for each event, the oldest first.
  static List<String> lines(JsonNode timeline) {
    return timeline
        .path("events")
        .valueStream()
        .sorted(Comparator.comparing(event -> Instant.parse(event.path("time").asText())))
        .map(EventList::line)
        .toList();
  }

  private static String line(JsonNode event) {
    String details =
        Stream.of("prefix", "by", "address")
            .filter(field -> !JsonTable.text(event.path(field)).isEmpty())
            .map(field -> field + " " + JsonTable.text(event.path(field)))
            .collect(Collectors.joining(", "));
    return "%s  %s  %s%s"
        .formatted(
            Instant.parse(event.path("time").asText()).truncatedTo(ChronoUnit.SECONDS),
            JsonTable.text(event.path("node")),
            JsonTable.text(event.path("message")),
            details.isEmpty() ? "" : " (" + details + ")");
  }
}
