package io.trefoil.cli.keys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.cli.console.Table;
import io.trefoil.client.Size;
import io.trefoil.client.Trefoil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `trefoil count`: counts keys.
@Command(
    name = "count",
    header = "Count keys.",
    description = "Prints how many keys have a value.",
    footer = {"  trefoil count", "  trefoil count orders/", "  trefoil count orders/ --long"})
public final class CountCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;
  @Mixin private KeyScopeOptions scope;
  @Mixin private PartialOption partial;

  @Option(
      names = {"-l", "--long"},
      description = "Also print the size of the keys and their values, in one replica.")
  private boolean isLong;

  @Override
  protected void run() throws InterruptedException {
    Size size;
    try (Trefoil client = nodes.client()) {
      size = client.size(scope.prefix(), partial.addTo(scope.options(), console));
    }

    ObjectNode json = document().put("count", size.keys()).put("bytes", size.bytes());
    partial.unavailable().ifPresent(lacking -> json.set(PartialOption.FIELD, lacking));
    printResult(json, size.keys() + (isLong ? " keys, " + Table.size(size.bytes()) : ""));
  }
}
