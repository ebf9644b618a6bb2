package io.trefoil.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.client.ListOptions;
import io.trefoil.client.ListedKey;
import io.trefoil.client.Trefoil;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `trefoil list`: prints keys.
@Command(
    name = "list",
    header = "List keys in the order of their bytes.",
    description =
        "Prints one key per line. Control characters in keys and values are printed as in JSON,"
            + " such as \\n.",
    footer = {
      "  trefoil list",
      "  trefoil list orders/ --limit 20",
      "  trefoil list orders/ --values        # with a tab and the value",
      "  trefoil list orders/ --values --json # one JSON document per line"
    })
public final class ListCommand implements Callable<Integer> {

  private static final int PAGE = 1_000;
  private static final int PAGE_WITH_VALUES = 100;

  @Mixin private EndpointOptions nodes;
  @Mixin private KeyScopeOptions scope;
  @Mixin private PartialOption partial;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "" + Long.MAX_VALUE,
      description = "Print at most this many keys. Default: all.")
  private long limit;

  @Option(names = "--values", description = "Print the values too.")
  private boolean values;

  @Option(
      names = "--json",
      description = "Print one JSON document per line, with the key and its version.")
  private boolean json;

  private final Console console;

  public ListCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    OptionCheck.atLeast("--limit", limit, 1);
    try (Trefoil client = nodes.client()) {
      ListOptions options =
          partial
              .addTo(scope.options(), console)
              .pageSize((int) Math.min(limit, values ? PAGE_WITH_VALUES : PAGE));
      print(client.list(scope.prefix(), values ? options.values() : options));
      return ExitCode.OK.code();
    }
  }

  private void print(Stream<ListedKey> keys) {
    keys.limit(limit)
        .takeWhile(_ -> !console.isOutputClosed())
        .map(ListedKey::json)
        .forEach(key -> console.out().println(json ? key.toString() : line(key)));
    if (json) {
      partial
          .unavailable()
          .map(
              lacking ->
                  JsonNodeFactory.instance
                      .objectNode()
                      .set(PartialOption.FIELD, lacking)
                      .toString())
          .ifPresent(console.out()::println);
    }
    console.out().flush();
  }

  private String line(JsonNode key) {
    String name = OneLine.of(key.path("key").asText());
    return values ? name + "\t" + OneLine.value(key) : name;
  }
}
