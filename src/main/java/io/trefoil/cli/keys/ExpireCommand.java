package io.trefoil.cli.keys;

import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.KeyJson;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.Operation;
import io.trefoil.client.Written;
import io.trefoil.core.model.Key;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `trefoil expire`: changes when the value of one key expires.
@Command(
    name = "expire",
    header = "Change or remove the expiry of one key.",
    description =
        "The value stays, and gets a new ETag. If the key has no value, the exit code is 1.",
    footer = {
      "  trefoil expire session/17 30m     # it expires half an hour from now",
      "  trefoil expire session/17 never"
    })
public final class ExpireCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;
  @Mixin private ChangeOptions change;

  @Parameters(index = "0", paramLabel = "KEY", description = "The key, 1 to 512 bytes of UTF-8.")
  private Key key;

  @Parameters(
      index = "1",
      paramLabel = "TIME",
      description = "How long the value lives from now on, such as 30s, 12h or 7d; or 'never'.")
  private String ttl;

  @Override
  protected void run() {
    Operation<Written> expiry =
        ttl.equals("never")
            ? Operation.persist(key.text())
            : Operation.expire(
                key.text(), ChangeOptions.time("TIME, which may also be 'never',", ttl));
    var done = nodes.run(expiry.with(change.options()));
    printResult(
        KeyJson.summary(key, done.answer()),
        "changed " + OneLine.of(key.text()) + ", ETag " + done.value().version());
  }
}
