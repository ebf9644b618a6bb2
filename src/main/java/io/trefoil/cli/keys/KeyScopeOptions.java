package io.trefoil.cli.keys;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.client.ListOptions;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyRange;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Which keys a command is about.
final class KeyScopeOptions {

  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      defaultValue = "",
      description = "Only keys that begin with this text.")
  private String prefix;

  @Option(names = "--start", paramLabel = "KEY", description = "Only this key and greater ones.")
  private Key start;

  @Option(names = "--end", paramLabel = "KEY", description = "Only keys below this one.")
  private Key end;

  @Option(names = "--reverse", description = "Go from the greatest key to the smallest.")
  private boolean isReverse;

  @Option(names = "--after", paramLabel = "KEY", description = "Begin after this key.")
  private Key after;

  String prefix() {
    return prefix;
  }

  ListOptions options() {
    if (!KeyRange.areInOrder(Optional.ofNullable(start), Optional.ofNullable(end))) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          "--start is greater than --end; --start is the lower bound, also with --reverse");
    }
    ListOptions options = ListOptions.defaults();
    options = start == null ? options : options.start(start.text());
    options = end == null ? options : options.end(end.text());
    options = after == null ? options : options.after(after.text());
    return isReverse ? options.reverse() : options;
  }
}
