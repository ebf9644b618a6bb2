package io.trefoil.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.Console;
import io.trefoil.client.ListOptions;
import java.util.Optional;
import picocli.CommandLine.Option;

/// Asks for the keys that are available, and tells the user what the answers lack.
final class PartialOption {

  /// The field of an answer that says what it lacks.
  static final String FIELD = "unavailable";

  @Option(names = "--partial", description = "Leave out the keys that have no quorum, and say so.")
  private boolean partial;

  private Optional<JsonNode> largest = Optional.empty();

  /// The options of a listing. Each page that lacks more than all before it gets a warning.
  ListOptions addTo(ListOptions options, Console console) {
    return partial ? options.partial(lacking -> note(lacking, console)) : options;
  }

  private void note(ListOptions.Unavailable lacking, Console console) {
    if (lacking.partitions() > largest.map(PartialOption::partitions).orElse(0)) {
      ObjectNode json =
          JsonNodeFactory.instance
              .objectNode()
              .put("partitions", lacking.partitions())
              .put("of", lacking.of());
      lacking.missing().forEach(json.putArray("missing")::add);
      largest = Optional.of(json);
      console.message(
          "incomplete: the keys of %d of %d partitions are left out"
                  .formatted(lacking.partitions(), lacking.of())
              + (lacking.missing().isEmpty()
                  ? ""
                  : "; cannot reach " + String.join(", ", lacking.missing())));
    }
  }

  /// The most that a page has lacked; empty if all were complete.
  Optional<JsonNode> unavailable() {
    return largest;
  }

  private static int partitions(JsonNode lacking) {
    return lacking.path("partitions").asInt();
  }
}
