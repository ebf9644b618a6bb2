package io.trefoil.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.console.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// Asks for the keys that are available, and tells the user what the answers lack.
final class PartialOption {

  /// The field of an answer that says what it lacks.
  static final String FIELD = "unavailable";

  @Option(names = "--partial", description = "Leave out the keys that have no quorum, and say so.")
  private boolean partial;

  private Optional<JsonNode> largest = Optional.empty();

  /// These parameters of a query, which may be none, and that of this option.
  String with(String parameters) {
    return partial ? parameters + (parameters.isEmpty() ? "" : "&") + "partial=true" : parameters;
  }

  /// Takes note of a page, and returns it. Each page that lacks more than all before it gets a
  /// warning.
  JsonNode note(JsonNode page, Console console) {
    JsonNode lacking = page.path(FIELD);
    if (partitions(lacking) > largest.map(PartialOption::partitions).orElse(0)) {
      largest = Optional.of(lacking);
      List<String> missing = new ArrayList<>();
      lacking.path("missing").forEach(name -> missing.add(name.asText()));
      console.message(
          "incomplete: the keys of %d of %d partitions are left out"
                  .formatted(partitions(lacking), lacking.path("of").asInt())
              + (missing.isEmpty() ? "" : "; cannot reach " + String.join(", ", missing)));
    }
    return page;
  }

  /// The most that a page has lacked; empty if all were complete.
  Optional<JsonNode> unavailable() {
    return largest;
  }

  private static int partitions(JsonNode lacking) {
    return lacking.path("partitions").asInt();
  }
}
