package io.trefoil.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import picocli.CommandLine.Option;

/// A command with one result: text for people, or with `--json` a document.
public abstract class ResultCommand extends Subcommand {

  @Option(
      names = "--json",
      description = "Print the result, or the error, as one JSON document on standard output.")
  private boolean json;

  /// Whether to print the result as JSON.
  protected final boolean isJson() {
    return json;
  }

  /// Prints the result in the form that was asked for.
  protected final void printResult(JsonNode document, String text) {
    console.print(json ? document.toPrettyString() : text);
  }

  /// An empty JSON object.
  protected static ObjectNode document() {
    return JsonNodeFactory.instance.objectNode();
  }
}
