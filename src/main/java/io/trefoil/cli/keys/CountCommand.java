package io.trefoil.cli.keys;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.HttpCall;
import io.trefoil.cli.client.KeyListReader;
import io.trefoil.cli.client.StoreClient;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OutputOptions;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `trefoil count`: counts keys.
@Command(
    name = "count",
    header = "Count keys.",
    description = "Prints how many keys have a value.",
    footer = {"  trefoil count", "  trefoil count orders/"})
public final class CountCommand implements Callable<Integer> {

  /// How many keys one request counts, if not all are counted.
  private static final int PAGE = 10_000;

  /// How long a node may need to count all keys.
  private static final Duration LONGEST = Duration.ofSeconds(HttpCall.LONGEST_DEADLINE_SECONDS);

  @Mixin private EndpointOptions nodes;
  @Mixin private KeyScopeOptions scope;
  @Mixin private PartialOption partial;
  @Mixin private OutputOptions output;

  private final Console console;

  public CountCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    long count;
    boolean isOfAll = scope.prefix().isEmpty() && scope.after().isEmpty();
    try (StoreClient client = nodes.client(isOfAll ? LONGEST : Duration.ZERO)) {
      count = isOfAll ? countAll(client) : countPages(client);
    }
    if (output.json()) {
      ObjectNode json = JsonNodeFactory.instance.objectNode().put("count", count);
      partial.unavailable().ifPresent(lacking -> json.set(PartialOption.FIELD, lacking));
      console.json(json);
    } else {
      console.print(String.valueOf(count));
    }
    return ExitCode.OK.code();
  }

  private long countAll(StoreClient client) throws InterruptedException {
    HttpCall call =
        HttpCall.get("/v1/kv?" + partial.with("count=true"))
            .with(HttpCall.DEADLINE, LONGEST.toSeconds() + "s");
    return partial.note(client.send(call).orThrow().json("count"), console).path("count").asLong();
  }

  private long countPages(StoreClient client) throws InterruptedException {
    KeyListReader pages =
        new KeyListReader(client, scope.prefix(), scope.after(), partial.with("count=true"));
    long count = 0;
    while (!pages.isAtEnd()) {
      count += partial.note(pages.next(PAGE, "count"), console).path("count").asLong();
    }
    return count;
  }
}
