package io.trefoil.cli.keys;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.Failures;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.Subcommand;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.Trefoil;
import io.trefoil.client.http.Json;
import io.trefoil.client.http.KeyResult;
import io.trefoil.client.http.Transport;
import io.trefoil.files.FileErrors;
import io.trefoil.files.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil batch`: carries out the operations of a file.
@Command(
    name = "batch",
    header = "Carry out the operations of a file, many in one request.",
    description =
        "Each line is a JSON document with method, key and more (docs/reference/http.md). The"
            + " operations on one key take effect in their order. The outcomes are printed"
            + " in the order of the lines, one per line.",
    footer = {
      "  trefoil batch changes.ndjson",
      "  echo '{\"method\": \"PUT\", \"key\": \"a\", \"value\": \"1\"}' | trefoil batch -"
    })
public final class BatchCommand extends Subcommand {

  private static final Path STANDARD_INPUT = Path.of("-");
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY);
  private static final String NO_OBJECT = "The line is not a JSON object.";

  @Mixin private EndpointOptions nodes;

  @Parameters(
      paramLabel = "FILE",
      description = "The file with the operations. Use - for standard input.")
  private Path file;

  @Option(
      names = "--retry-timeout",
      paramLabel = "SECONDS",
      defaultValue = "0",
      description =
          "How long to repeat an operation that was not done. Default: ${DEFAULT-VALUE}, which"
              + " asks each node once.")
  private int retryTimeoutSeconds;

  @Option(names = "--json", description = "Print each outcome as a JSON document in one line.")
  private boolean json;

  @Override
  protected void run() {
    OptionCheck.atLeast("--retry-timeout", retryTimeoutSeconds, 0);

    try (Trefoil client = nodes.bulk(Duration.ofSeconds(retryTimeoutSeconds));
        InputStream in = open()) {
      setExitCode(run(TextFile.open(in), client.unwrap(Transport.class)).code());
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.USAGE, FileErrors.message(file, e));
    }
  }

  private InputStream open() throws IOException {
    return file.equals(STANDARD_INPUT) ? console.in() : Files.newInputStream(file);
  }

  private ExitCode run(BufferedReader lines, Transport client) throws IOException {
    ExitCode worst = ExitCode.OK;
    List<JsonNode> operations = new ArrayList<>();
    long bytes = 0;
    for (String line = next(lines, operations); line != null; line = next(lines, operations)) {
      if (line.isBlank()) {
        continue;
      }
      JsonNode operation = operation(line);
      int length = line.getBytes(StandardCharsets.UTF_8).length;
      // A request with a key twice could not be repeated in its order.
      // A node refuses a request that is too large as a whole, so a long line is sent alone.
      if (operations.size() == Transport.MAX_OPERATIONS
          || bytes + length > Transport.MAX_BYTES
          || operations.stream().anyMatch(each -> each.path("key").equals(operation.get("key")))) {
        worst = worse(worst, send(operations, client));
        operations.clear();
        bytes = 0;
      }
      operations.add(operation);
      bytes += length;
    }
    if (operations.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.USAGE, "there are no operations: the input is empty");
    }
    return worse(worst, send(operations, client));
  }

  /// The next line; null at the end. Bytes that are not text end the input with an outcome of their
  /// own, because operations before them may have been done.
  private static String next(BufferedReader lines, List<JsonNode> operations) throws IOException {
    try {
      return lines.readLine();
    } catch (CharacterCodingException e) {
      operations.add(TextNode.valueOf("The rest was not read: " + FileErrors.reason(e) + "."));
      return null;
    }
  }

  /// @return the operation, or a text that says why the line is none
  private static JsonNode operation(String line) {
    try {
      JsonNode operation = JSON.readTree(line);
      return operation.isObject() ? operation : TextNode.valueOf(NO_OBJECT);
    } catch (IOException e) {
      boolean isRepeated = String.valueOf(e.getMessage()).startsWith("Duplicate field");
      return TextNode.valueOf(isRepeated ? "The line has a field twice." : NO_OBJECT);
    }
  }

  /// Sends the lines that are operations, and prints an outcome for each line.
  private ExitCode send(List<JsonNode> lines, Transport client) {
    List<ObjectNode> operations =
        lines.stream()
            .filter(JsonNode::isObject)
            .map(ObjectNode.class::cast)
            .map(Transport::named)
            .toList();
    Iterator<KeyResult> results = client.batch(operations, false).iterator();
    ExitCode worst = ExitCode.OK;
    for (JsonNode line : lines) {
      if (line.isTextual()) {
        worst = worse(worst, ExitCode.REFUSED);
        print(noOperation(line.asText()), "none: " + line.asText());
        continue;
      }
      String key = OneLine.of(line.path("key").asText());
      switch (results.next()) {
        case KeyResult.Done done -> print(done.outcome(), doneLine(key, done.outcome()));
        case KeyResult.Failed(RequestProblem problem, _) -> {
          worst = worse(worst, exitCode(problem));
          print(
              Failures.of(problem).json(),
              problem.outcome().word() + " " + key + ": " + problem.detail());
        }
      }
    }
    console.out().flush();
    return worst;
  }

  /// How an operation that was done is printed: with its value, if the outcome has one.
  static String doneLine(String key, JsonNode outcome) {
    return "done " + key + (Json.hasValue(outcome) ? ": " + OneLine.value(outcome) : "");
  }

  private void print(JsonNode outcome, String text) {
    console.out().println(json ? outcome.toString() : text);
  }

  private static ObjectNode noOperation(String reason) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("outcome", "none")
        .put("problem", "bad-request")
        .put("detail", reason);
  }

  /// A wrong operation is refused alone, so it is no usage error of the command.
  private static ExitCode exitCode(RequestProblem problem) {
    ExitCode code = Failures.of(problem).exitCode();
    return code == ExitCode.USAGE ? ExitCode.REFUSED : code;
  }

  private static ExitCode worse(ExitCode one, ExitCode other) {
    return one.compareTo(other) > 0 ? one : other;
  }
}
