package io.trefoil.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.Subcommand;
import io.trefoil.cli.load.ListedLine;
import io.trefoil.client.ListOptions;
import io.trefoil.client.ListedKey;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `trefoil list`: prints keys.
@Command(
    name = "list",
    header = "List keys in the order of their bytes.",
    description =
        "Prints one key per line. A key with control characters is printed as a JSON string."
            + " What --values prints, 'trefoil load' reads back exactly: a key, a tab and the"
            + " value, or JSON if the record has a media type, an expiry, or more than plain text.",
    footer = {
      "  trefoil list",
      "  trefoil list orders/ --limit 20",
      "  trefoil list orders/ --reverse --limit 10   # the last ten",
      "  trefoil list orders/ --start orders/2026-03 --end orders/2026-04",
      "  trefoil list orders/ --delimiter / --long   # one level, with sizes and media types",
      "  trefoil list orders/ --values        # with a tab and the value",
      "  trefoil list orders/ --values --json # one JSON document per line"
    })
public final class ListCommand extends Subcommand {

  private static final int PAGE = 1_000;
  private static final int PAGE_WITH_VALUES = 100;

  @Mixin private EndpointOptions nodes;
  @Mixin private KeyScopeOptions scope;
  @Mixin private PartialOption partial;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "" + Long.MAX_VALUE,
      description = "Print at most this many keys. Default: all.")
  private long limit;

  @Option(names = "--values", description = "Print the values too.")
  private boolean values;

  @Option(
      names = {"-d", "--delimiter"},
      paramLabel = "TEXT",
      description = "List one level: keys with this text after the prefix make one line, a folder.")
  private String delimiter;

  @Option(
      names = {"-l", "--long"},
      description = "Before each key, print the size in bytes, the media type and the expiry.")
  private boolean isLong;

  @Option(
      names = "--json",
      description = "Print one JSON document per line, with key, version, size and media type.")
  private boolean json;

  private String unprinted = "";

  @Override
  protected void run() throws InterruptedException {
    OptionCheck.atLeast("--limit", limit, 1);
    if (isLong && values) {
      throw new CommandFailedException(
          ExitCode.USAGE, "--long prints no values; --values --json prints values and sizes");
    }
    if ("".equals(delimiter)) {
      throw new CommandFailedException(ExitCode.USAGE, "--delimiter is empty");
    }
    try (Trefoil client = nodes.client()) {
      ListOptions options =
          partial
              .addTo(scope.options(), console)
              .pageSize((int) Math.min(limit, values ? PAGE_WITH_VALUES : PAGE));
      options = delimiter == null ? options : options.delimiter(delimiter);
      print(client.list(scope.prefix(), values ? options.values() : options));
    }
  }

  private void print(Stream<ListedKey> keys) {
    // A file of records must show that it is incomplete.
    boolean isExport = json || values;
    try {
      keys.limit(limit)
          .takeWhile(_ -> !console.isOutputClosed())
          .forEach(key -> printLine(json ? OneLine.json(key.json()) : line(key)));
      if (isExport) {
        partial.unavailable().ifPresent(lacking -> printGap(PartialOption.FIELD, lacking));
      }
    } catch (TrefoilException e) {
      if (isExport && !unprinted.isEmpty()) {
        printGap("problem", TextNode.valueOf(e.getMessage()));
      }
      throw e;
    } finally {
      write(unprinted);
    }
  }

  private void printGap(String field, JsonNode reason) {
    printLine(OneLine.json(JsonNodeFactory.instance.objectNode().set(field, reason)));
  }

  /// Until the list is complete, the output ends after the first character of a line, which is no
  /// record. So `load` refuses the file even if this process is killed.
  private void printLine(String line) {
    int first = line.offsetByCodePoints(0, 1);
    write(unprinted + line.substring(0, first));
    unprinted = line.substring(first) + System.lineSeparator();
  }

  /// Writes all of a text or nothing, and nothing more after a failure.
  private void write(String text) {
    if (!console.isOutputClosed()) {
      console.out().writeBytes(text.getBytes(StandardCharsets.UTF_8));
      console.out().flush();
    }
  }

  private String line(ListedKey key) {
    if (values) {
      return key.isFolder() ? OneLine.json(key.json()) : ListedLine.of((ObjectNode) key.json());
    }
    String name = OneLine.of(key.key());
    return isLong
        ? "%8s  %-25s  %-24s  %s"
            .formatted(
                key.isFolder() ? "-" : key.size(),
                key.isFolder() ? "folder" : OneLine.of(key.contentType()),
                key.expires().map(Instant::toString).orElse("-"),
                name)
        : name;
  }
}
