package io.trefoil.cli.backup;

import io.trefoil.cli.backup.file.BackupTarget;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.OptionCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Option;

/// The options that backup and restore share.
final class CopyOptions {

  /// A file needs some time even if nothing is retried.
  private static final Duration MIN_TARGET_TIMEOUT = Duration.ofSeconds(10);

  @Option(
      names = "--clients",
      paramLabel = "N",
      defaultValue = "8",
      description =
          "The most simultaneous requests. Each holds a few MiB in memory. Default:"
              + " ${DEFAULT-VALUE}.")
  private int clients;

  @Option(
      names = "--retry-timeout",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description =
          "How long to retry a request to the cluster or to S3. The pauses grow. Default:"
              + " ${DEFAULT-VALUE}.")
  private int retryTimeoutSeconds;

  @Option(
      names = "--prefix",
      paramLabel = "TEXT",
      description = "Only the keys that begin with this text. Default: all keys.")
  private String prefix;

  /// The text that the keys begin with; empty for all keys.
  String prefix() {
    if (prefix == null) {
      return "";
    }
    OptionCheck.prefix(prefix, "for all keys, leave --prefix out");
    return prefix;
  }

  /// The number of simultaneous requests.
  ///
  /// @throws CommandFailedException if the number is below 1
  int clients() {
    OptionCheck.atLeast("--clients", clients, 1);
    return clients;
  }

  /// How long a request is repeated.
  ///
  /// @throws CommandFailedException if it is below 0
  Duration retryTimeout() {
    OptionCheck.atLeast("--retry-timeout", retryTimeoutSeconds, 0);
    return Duration.ofSeconds(retryTimeoutSeconds);
  }

  /// The target with this address, which the caller closes.
  BackupTarget target(String address) throws IOException {
    return BackupTarget.of(address, Collections.max(List.of(retryTimeout(), MIN_TARGET_TIMEOUT)));
  }
}
