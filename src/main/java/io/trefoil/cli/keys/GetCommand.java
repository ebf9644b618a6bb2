package io.trefoil.cli.keys;

import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.KeyJson;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.Operation;
import io.trefoil.core.model.Key;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil get`: prints the value of one key.
@Command(
    name = "get",
    header = "Read one key.",
    description =
        "Prints exactly the bytes of the value. With --json: the version, the media type, and the"
            + " value as text, or in Base64 if it is not UTF-8.",
    footer = {
      "  trefoil get greeting",
      "  trefoil get logo > logo.png",
      "  trefoil get greeting --json",
      "  trefoil get greeting --consistency one   # the nearest replica; it may be old"
    })
public final class GetCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;

  @Parameters(paramLabel = "KEY", description = "The key, 1 to 512 bytes of UTF-8.")
  private Key key;

  /// The consistency of a read.
  enum ReadConsistency {
    /// The value includes every write that was acknowledged before.
    LINEARIZABLE,
    /// The value of one replica, which may be old.
    ONE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Option(
      names = "--consistency",
      paramLabel = "HOW",
      defaultValue = "linearizable",
      description =
          "${COMPLETION-CANDIDATES}. 'linearizable' sees every write acknowledged before; 'one'"
              + " reads the nearest replica, which may be old. Default: ${DEFAULT-VALUE}.")
  private ReadConsistency consistency;

  @Override
  protected void run() {
    var done =
        nodes.run(
            switch (consistency) {
              case LINEARIZABLE -> Operation.get(key.text());
              case ONE -> Operation.getNearest(key.text());
            });
    if (isJson()) {
      console.json(KeyJson.withValue(key, done.answer()));
    } else {
      console.out().writeBytes(done.value().bytes());
      console.out().flush();
    }
  }
}
