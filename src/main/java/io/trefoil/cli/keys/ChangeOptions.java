package io.trefoil.cli.keys;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.client.WriteOptions;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/// The options of every command that changes one key.
final class ChangeOptions {
  @Option(
      names = "--if-match",
      paramLabel = "ETAG",
      description = "Only if the key has this version. With '*': only if it has any value.")
  private String ifMatch;

  @Option(
      names = "--idempotency-key",
      paramLabel = "TEXT",
      description = "A name for this change. Repeated within a minute, it happens once.")
  private String idempotencyKey;

  /// Whether one of these options is given.
  boolean isGiven() {
    return ifMatch != null || idempotencyKey != null;
  }

  /// These options as the client takes them.
  WriteOptions options() {
    WriteOptions options = WriteOptions.defaults();
    options = idempotencyKey == null ? options : options.idempotencyKey(idempotencyKey);
    return ifMatch == null ? options : options.ifVersion(ifMatch);
  }

  /// The same with the text of `--ttl`, or with null for none.
  WriteOptions options(String ttl) {
    return ttl == null ? options() : options().ttl(time("--ttl", ttl));
  }

  /// Reads a time to live. The nodes know its limits.
  static Duration time(String name, String text) {
    Matcher time = Pattern.compile("0*([1-9][0-9]{0,9})(ms|s|m|h|d)").matcher(text);
    if (!time.matches()) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          name + " is '" + text + "'; it must be a whole number above 0 with ms, s, m, h or d");
    }
    long amount = Long.parseLong(time.group(1));
    return switch (time.group(2)) {
      case "ms" -> Duration.ofMillis(amount);
      case "s" -> Duration.ofSeconds(amount);
      case "m" -> Duration.ofMinutes(amount);
      case "h" -> Duration.ofHours(amount);
      default -> Duration.ofDays(amount);
    };
  }
}
