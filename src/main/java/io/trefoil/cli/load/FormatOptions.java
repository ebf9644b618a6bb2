package io.trefoil.cli.load;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Doubts;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OptionCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongConsumer;
import picocli.CommandLine.Option;

/// The options of `trefoil load` that say what its file looks like.
final class FormatOptions {

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "tsv",
      description =
          "What the file looks like: ${COMPLETION-CANDIDATES}. 'csv' has a header. 'json' is one document in each line, or an array of them. 'consul' is the output of 'consul kv"
              + " export', 'etcd' that of 'etcdctl get --prefix \"\" -w json'. Default:"
              + " ${DEFAULT-VALUE}.")
  private FileFormat format;

  @Option(
      names = "--key",
      paramLabel = "NAME",
      description =
          "For csv and json: the column, in any letter case, or the field that is the key, such as id or owner.id. The whole"
              + " row or document becomes the value, as JSON.")
  private String keyField;

  @Option(
      names = "--separator",
      paramLabel = "CHARACTER",
      description =
          "For csv: what stands between columns. Default: the comma, semicolon, tab or bar of the"
              + " header.")
  private String separator;

  @Option(
      names = "--header-line",
      paramLabel = "N",
      description = "For csv: the line of the header, if a title stands above it.")
  private Integer headerLine;

  @Option(
      names = "--first-line",
      paramLabel = "N",
      description =
          "For tsv: the line of the first record, if a title or a header stands above it.")
  private Integer firstLine;

  @Option(
      names = "--text",
      description =
          "For tsv: the file comes from a spreadsheet. Cells may be in quotes, and spaces around"
              + " them and empty columns are dropped.")
  private boolean text;

  /// @throws CommandFailedException if the options do not fit each other or the source
  void check(boolean isRedis) {
    require(!isRedis || format == FileFormat.TSV, "--format is only for files");
    require(
        !format.hasDocuments() || keyField != null,
        "--format " + format + " needs --key, the column or field that is the key");
    require(format.hasDocuments() || keyField == null, "--key needs --format csv or json");
    require(
        separator == null || format == FileFormat.CSV && separator.matches("tab|[\\t -!#-~]"),
        "--separator needs --format csv, and is one ASCII character or 'tab'");
    if (headerLine != null) {
      require(format == FileFormat.CSV, "--header-line needs --format csv");
      OptionCheck.atLeast("--header-line", headerLine, 1);
    }
    if (firstLine != null) {
      require(
          format == FileFormat.TSV && !isRedis,
          "--first-line is only for files of tsv; for csv, use --header-line");
      OptionCheck.atLeast("--first-line", firstLine, 1);
    }
  }

  /// Opens a file, as [RecordFile#open] does.
  RecordSource open(Path file, LongConsumer consumed, Doubts doubts) throws IOException {
    return RecordFile.open(file, format, layout(), text, consumed, doubts);
  }

  /// A text that changes if the options would give other records.
  String description() {
    return "format=%s %s text=%s".formatted(format, layout(), text);
  }

  private DocumentLayout layout() {
    Integer line = format == FileFormat.TSV ? firstLine : headerLine;
    return new DocumentLayout(
        keyField == null ? "" : keyField,
        Optional.ofNullable(separator).map(given -> given.replace("tab", "\t").charAt(0)),
        line == null ? OptionalInt.empty() : OptionalInt.of(line));
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new CommandFailedException(ExitCode.USAGE, message);
    }
  }
}
