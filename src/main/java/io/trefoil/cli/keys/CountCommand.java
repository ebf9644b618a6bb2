package io.trefoil.cli.keys;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OutputOptions;
import io.trefoil.client.Trefoil;
import io.trefoil.client.http.HttpCall;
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
    boolean isOfAll = scope.prefix().isEmpty();
    try (Trefoil client = nodes.client(isOfAll ? LONGEST : Duration.ZERO)) {
      count = client.count(scope.prefix(), partial.addTo(scope.options(), console));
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
}
