package io.trefoil.cli.keys;

import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.KeyJson;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.Operation;
import io.trefoil.client.Trefoil;
import io.trefoil.core.model.Key;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil delete`: removes one key, or all with a prefix.
@Command(
    name = "delete",
    header = "Remove one key, or all keys with a prefix.",
    description =
        "If the key has no value, the exit code is 1."
            + " With --prefix, the number of deleted keys"
            + " is printed, which may be 0. Keys that are written meanwhile may stay."
            + " Held locks stay, and are counted. On a terminal, unless a stream is redirected, the"
            + " command first says how many keys it will delete, and asks.",
    footer = {
      "  trefoil delete greeting",
      "  trefoil delete greeting --if-match ETAG   # only if it still has this version",
      "  trefoil delete --prefix cache/ --dry-run  # shows what would be deleted",
      "  trefoil delete --prefix cache/"
    })
public final class DeleteCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;
  @Mixin private ChangeOptions change;

  @Parameters(arity = "0..1", paramLabel = "KEY", description = "The key, 1 to 512 bytes of UTF-8.")
  private Key key;

  @Option(
      names = "--prefix",
      paramLabel = "TEXT",
      description = "Delete all keys that begin with this text. It may be empty only with --all.")
  private String prefix;

  @Option(names = "--all", description = "Delete every key of the store but held locks.")
  private boolean all;

  @Option(
      names = "--dry-run",
      description = "With --prefix or --all: print the keys and their number, and delete nothing.")
  private boolean dryRun;

  @Option(names = "--yes", description = "With --prefix or --all: do not ask on a terminal.")
  private boolean yes;

  @Option(
      names = "--retry-timeout",
      paramLabel = "SECONDS",
      defaultValue = "30",
      description =
          "With --prefix or --all: how long to retry a key that was not deleted. A key that is"
              + " refused for overload is retried for as long as others are deleted. Default:"
              + " ${DEFAULT-VALUE}.")
  private int retryTimeoutSeconds;

  @Override
  protected void run() throws InterruptedException {
    misuse()
        .ifPresent(
            message -> {
              throw new CommandFailedException(ExitCode.USAGE, message);
            });
    if (key == null) {
      deleteMany();
    } else {
      deleteOne();
    }
  }

  private Optional<String> misuse() {
    boolean isMany = all || prefix != null;
    if (isMany == (key != null) || all && prefix != null && !prefix.isEmpty()) {
      return Optional.of("give exactly one of KEY, --prefix TEXT and --all");
    }
    if (isMany && change.isGiven()) {
      return Optional.of("--if-match and --idempotency-key are only for one key");
    }
    return dryRun && !isMany
        ? Optional.of("--dry-run is only for --prefix and --all")
        : Optional.empty();
  }

  private void deleteMany() throws InterruptedException {
    if (!all) {
      OptionCheck.prefix(prefix, "to delete every key of the store, use --all");
    }
    OptionCheck.atLeast("--retry-timeout", retryTimeoutSeconds, 0);
    try (Trefoil store = nodes.bulk(Duration.ofSeconds(retryTimeoutSeconds))) {
      var deletion = new PrefixDeletion(store, console, isJson());
      if (console.attended() && !yes && !dryRun) {
        deletion.confirm(all ? "" : prefix);
      }
      deletion.run(all ? "" : prefix, dryRun);
    }
  }

  private void deleteOne() {
    var done = nodes.run(Operation.delete(key.text()).with(change.options()));
    printResult(KeyJson.summary(key, done.answer()), "deleted " + OneLine.of(key.text()));
  }
}
