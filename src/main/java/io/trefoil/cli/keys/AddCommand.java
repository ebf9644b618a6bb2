package io.trefoil.cli.keys;

import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.KeyJson;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.Operation;
import io.trefoil.client.WriteOptions;
import io.trefoil.core.model.Key;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil add`: adds to the number of one key.
@Command(
    name = "add",
    header = "Add to the number that a key holds, and print the sum.",
    description =
        "A key without a value counts as 0. If the value is no number, or the sum is out of"
            + " bounds, nothing changes and the exit code is 1.",
    footer = {
      "  trefoil add visits",
      "  trefoil add stock -5 --min 0      # refused if fewer than 5 are left",
      "  trefoil add rate/alice --ttl 1m   # it begins at 0 again after a minute"
    })
public final class AddCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;
  @Mixin private ChangeOptions change;

  @Parameters(index = "0", paramLabel = "KEY", description = "The key, 1 to 512 bytes of UTF-8.")
  private Key key;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "AMOUNT",
      defaultValue = "1",
      description = "A whole number, which may be negative. Default: ${DEFAULT-VALUE}.")
  private long amount;

  @Option(
      names = "--ttl",
      paramLabel = "TIME",
      description =
          "How long a new key lives, such as 30s or 7d. An existing key keeps its expiry.")
  private String ttl;

  @Option(names = "--min", paramLabel = "NUMBER", description = "Only if the sum is at least this.")
  private Long min;

  @Option(names = "--max", paramLabel = "NUMBER", description = "Only if the sum is at most this.")
  private Long max;

  @Override
  protected void run() {
    WriteOptions options = change.options(ttl);
    options = min == null ? options : options.min(min);
    options = max == null ? options : options.max(max);
    var done = nodes.run(Operation.add(key.text(), amount).with(options));
    String sum = done.value().toString();
    printResult(KeyJson.summary(key, done.answer()).put("value", sum), sum);
  }
}
