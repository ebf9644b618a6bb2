package io.trefoil.cli.keys;

import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.KeyJson;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.Operation;
import io.trefoil.client.Value;
import io.trefoil.client.WriteOptions;
import io.trefoil.client.Written;
import io.trefoil.core.model.Key;
import io.trefoil.files.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil put`: writes one key.
@Command(
    name = "put",
    header = "Write one key, with or without a condition.",
    description = "The value is an argument, the content of a file, or standard input.",
    footer = {
      "  trefoil put greeting 'hello there'",
      "  trefoil put logo --file logo.png --content-type image/png",
      "  echo 42 | trefoil put counter --if-none-match '*'   # only if it has no value yet",
      "  trefoil put counter 43 --if-match ETAG              # only if it still has this version",
      "  trefoil put session/17 alice --ttl 30m              # it expires after half an hour",
      "  trefoil put offset -- -5                            # a value that begins with a dash"
    })
public final class PutCommand extends ResultCommand {

  private static final int CREATED = 201;

  /// The most that is read into memory. Nodes take less, and say how much.
  private static final int MAX_BYTES = 8 << 20;

  @Mixin private EndpointOptions nodes;
  @Mixin private ChangeOptions change;

  @Parameters(
      index = "0",
      paramLabel = "KEY",
      description =
          "The key, 1 to 512 bytes of UTF-8. Slashes and all other characters are allowed.")
  private Key key;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "VALUE",
      description =
          "The value as text; '' for an empty one. Without VALUE and --file, the value is read from"
              + " standard input, which must not be empty.")
  private String value;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "Take the value from this file.")
  private Path file;

  @Option(
      names = "--if-none-match",
      paramLabel = "*",
      description = "With '*': write only if the key has no value yet.")
  private String ifNoneMatch;

  @Option(
      names = "--ttl",
      paramLabel = "TIME",
      description = "How long the value lives, such as 30s, 12h or 7d. Default: for ever.")
  private String ttl;

  @Option(
      names = "--content-type",
      paramLabel = "TYPE",
      description = "The media type kept with the value. Default: application/octet-stream.")
  private String contentType;

  @Override
  protected void run() {
    var done = nodes.run(operation());
    boolean created = done.answer().status() == CREATED;
    printResult(
        KeyJson.summary(key, done.answer()).put("created", created),
        (created ? "created " : "written ")
            + OneLine.of(key.text())
            + ", ETag "
            + done.value().version());
  }

  private Operation<Written> operation() {
    if (ifNoneMatch != null && !ifNoneMatch.equals("*")) {
      throw new CommandFailedException(ExitCode.USAGE, "--if-none-match takes only '*'");
    }
    WriteOptions options = change.options(ttl);
    Value content = contentType == null ? Value.of(bytes()) : Value.of(bytes(), contentType);
    return Operation.put(key.text(), content)
        .with(ifNoneMatch == null ? options : options.ifAbsent());
  }

  private byte[] bytes() {
    if (value != null && file != null) {
      throw new CommandFailedException(
          ExitCode.USAGE, "both VALUE and --file are given; use one of them");
    }
    try {
      if (value != null) {
        return value.getBytes(StandardCharsets.UTF_8);
      }
      if (file == null) {
        return standardInput();
      }
      try (InputStream in = Files.newInputStream(file)) {
        return content(in);
      }
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.USAGE, file == null ? FileErrors.message(e) : FileErrors.message(file, e));
    }
  }

  /// An empty input is more often a mistake than an empty value: a command before the pipe has
  /// failed, or a script has no input.
  private byte[] standardInput() throws IOException {
    byte[] input = content(console.in());
    if (input.length == 0) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          "there is no value: standard input is empty; for an empty value write ''");
    }
    return input;
  }

  private static byte[] content(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(MAX_BYTES + 1);
    if (bytes.length > MAX_BYTES) {
      throw new CommandFailedException(
          ExitCode.USAGE, "the value is too large: it has more than " + MAX_BYTES + " bytes");
    }
    return bytes;
  }
}
