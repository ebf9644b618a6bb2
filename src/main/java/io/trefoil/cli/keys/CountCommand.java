package io.trefoil.cli.keys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.Trefoil;
import io.trefoil.client.http.HttpCall;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `trefoil count`: counts keys.
@Command(
    name = "count",
    header = "Count keys.",
    description = "Prints how many keys have a value.",
    footer = {"  trefoil count", "  trefoil count orders/"})
public final class CountCommand extends ResultCommand {

  /// How long a node may need to count all keys.
  private static final Duration MAX_WAIT = Duration.ofSeconds(HttpCall.MAX_DEADLINE_SECONDS);

  @Mixin private EndpointOptions nodes;
  @Mixin private KeyScopeOptions scope;
  @Mixin private PartialOption partial;

  @Override
  protected void run() throws InterruptedException {
    long count;
    boolean isOfAll = scope.prefix().isEmpty();
    try (Trefoil client = nodes.client(isOfAll ? MAX_WAIT : Duration.ZERO)) {
      count = client.count(scope.prefix(), partial.addTo(scope.options(), console));
    }

    ObjectNode json = document().put("count", count);
    partial.unavailable().ifPresent(lacking -> json.set(PartialOption.FIELD, lacking));
    printResult(json, String.valueOf(count));
  }
}
