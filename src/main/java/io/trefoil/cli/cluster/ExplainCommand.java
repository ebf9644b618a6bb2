package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.JsonTable;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.KeyPath;
import io.trefoil.core.model.Key;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `trefoil explain`: shows the partition and the replicas of a key.
@Command(
    name = "explain",
    header = "Show which nodes store a key.",
    description =
        "Shows the key's position on the ring, its replicas, and what each replica holds.",
    footer = {"  trefoil explain greeting", "  trefoil explain greeting --json"})
public final class ExplainCommand extends ResultCommand {

  private static final List<String> FIELDS = List.of("key", "ringPosition", "partition", "epoch");

  private static final List<String> COLUMNS = List.of("name", "alive", "complete", "stores");

  @Mixin private EndpointOptions nodes;

  @Parameters(
      paramLabel = "KEY",
      description = "The key, 1 to 512 bytes of UTF-8. It does not need to have a value.")
  private Key key;

  @Override
  protected void run() {
    JsonNode view = nodes.json(HttpCall.get(KeyPath.of("/v1/cluster/keys", key.text())));
    if (isJson()) {
      console.json(view);
    } else {
      JsonNode replicas = view.path("replicas");
      replicas.forEach(replica -> ((ObjectNode) replica).put("stores", stored(replica)));
      console.print(message(replicas));
      console.print("");
      JsonTable.of(replicas, COLUMNS).fittedLines().forEach(console::print);
      console.print("");
      JsonTable.lines(view, FIELDS).forEach(console::print);
    }
  }

  private static String stored(JsonNode replica) {
    if (!replica.path("answered").asBoolean()) {
      return "(no answer)";
    }
    if (replica.path("deleted").asBoolean()) {
      return "a deletion";
    }
    return replica.hasNonNull("version") ? replica.get("version").asText() : "no value";
  }

  private static String message(JsonNode replicas) {
    List<JsonNode> answers =
        replicas.valueStream().filter(replica -> replica.path("answered").asBoolean()).toList();
    if (answers.isEmpty()) {
      return replicas.isEmpty()
          ? "The key has no replicas yet: this node has no cluster map."
          : "No replica of the key answered.";
    }
    JsonNode first = answers.getFirst();
    String what =
        first.hasNonNull("version") && !first.path("deleted").asBoolean()
            ? "one version of the value"
            : stored(first);
    boolean agree = answers.stream().map(ExplainCommand::stored).distinct().count() == 1;
    return "%d of %d replicas answered, with %s."
        .formatted(answers.size(), replicas.size(), agree ? what : "different versions");
  }
}
