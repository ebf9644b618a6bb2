package io.trefoil.cli.recovery;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.Subcommand;
import io.trefoil.client.Trefoil;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.OtherVersion;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil recovery list`: prints which values lost after a split.
@Command(
    name = "list",
    header = "List the values that were overwritten after a split.",
    description = "Prints the key, the version, and when it was written.",
    footer = {"  trefoil recovery list", "  trefoil recovery list orders/"})
public final class RecoveryListCommand extends Subcommand {

  @Mixin private EndpointOptions nodes;

  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      defaultValue = "",
      description = "Only of keys that begin with this text.")
  private String prefix;

  @Option(names = "--json", description = "Print one JSON document per line.")
  private boolean json;

  @Override
  protected void run() {
    try (Trefoil client = nodes.client()) {
      client
          .list(OtherVersion.PREFIX + prefix)
          .takeWhile(_ -> !console.isOutputClosed())
          .flatMap(each -> OtherVersion.at(new Key(each.key())).stream())
          .forEach(value -> console.out().println(line(value)));
      console.out().flush();
    }
  }

  private String line(OtherVersion value) {
    String written = Instant.ofEpochMilli(value.version().millis()).toString();
    if (!json) {
      return "%s\t%s\t%s".formatted(OneLine.of(value.key().text()), value.version(), written);
    }
    return JsonNodeFactory.instance
        .objectNode()
        .put("key", value.key().text())
        .put("version", value.version().tag())
        .put("written", written)
        .toString();
  }
}
