package io.trefoil.cli.keys;

import io.trefoil.cli.client.Answer;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.HttpCall;
import io.trefoil.cli.client.KeyPath;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OutputOptions;
import io.trefoil.core.model.Key;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil add`: adds to the number of one key.
@Command(
    name = "add",
    header = "Add to the number that a key holds, and print the sum.",
    description =
        "A key without a value counts as 0. If the value is no number, the exit code is 1.",
    footer = {
      "  trefoil add visits",
      "  trefoil add stock -5",
      "  trefoil add rate/alice --ttl 1m   # it begins at 0 again after a minute"
    })
public final class AddCommand implements Callable<Integer> {

  @Mixin private EndpointOptions nodes;
  @Mixin private OutputOptions output;
  @Mixin private ChangeOptions change;

  @Parameters(
      index = "0",
      paramLabel = "KEY",
      converter = KeyConverter.class,
      description = "The key, 1 to 512 bytes of UTF-8.")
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

  private final Console console;

  public AddCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    HttpCall call = HttpCall.post(KeyPath.of("/v1/kv", key, "add", Long.toString(amount)), "");
    if (ttl != null) {
      call = call.with("Trefoil-TTL", ttl);
    }
    Answer.Done done = nodes.sendOperation(change.addTo(call));
    String sum = new String(done.body(), StandardCharsets.US_ASCII);
    if (output.json()) {
      console.json(done.summary(key).put("value", sum));
    } else {
      console.print(sum);
    }
    return ExitCode.OK.code();
  }
}
