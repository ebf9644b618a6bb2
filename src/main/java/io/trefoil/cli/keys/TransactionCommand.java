package io.trefoil.cli.keys;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.http.HttpCall;
import io.trefoil.files.FileErrors;
import io.trefoil.files.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil transaction`: carries out all operations of a file, or none.
@Command(
    name = "transaction",
    header = "Carry out all operations of a file, or none of them.",
    description =
        "Each line is a JSON document with method, key and more, as for 'batch'. If a condition"
            + " does not hold, nothing is written and the exit code is 1"
            + " (docs/guides/transactions.md).",
    footer = {
      "  trefoil transaction transfer.ndjson",
      "  generate | trefoil transaction --idempotency-key order-17"
    })
public final class TransactionCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      defaultValue = "-",
      description = "The file with the operations. Default: -, which is standard input.")
  private Path file;

  @Option(
      names = "--idempotency-key",
      paramLabel = "TEXT",
      description = "A name for this transaction. Repeated within a minute, it happens once.")
  private String idempotencyKey;

  @Override
  protected void run() {
    List<JsonNode> operations = read();
    JsonNode answer = nodes.send(call(operations)).json();
    printResult(
        answer,
        IntStream.range(0, operations.size())
            .mapToObj(i -> line(operations.get(i), answer.path("outcomes").path(i)))
            .collect(Collectors.joining("\n")));
  }

  private List<JsonNode> read() {
    List<JsonNode> operations = new ArrayList<>();
    try (InputStream in = file.equals(Path.of("-")) ? console.in() : Files.newInputStream(file);
        JsonParser parser = new ObjectMapper().createParser(TextFile.open(in))) {
      parser.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
      while (parser.nextToken() != null) {
        JsonNode next = parser.readValueAsTree();
        boolean isHttpBody = next.size() == 1 && next.path("operations").isArray();
        operations.addAll(
            isHttpBody ? next.path("operations").valueStream().toList() : List.of(next));
      }
    } catch (JsonProcessingException e) {
      String where = e.getLocation() == null ? "the input" : "line " + e.getLocation().getLineNr();
      throw usage(where + " is not valid JSON, or has a field twice");
    } catch (IOException e) {
      throw usage(FileErrors.message(file, e));
    }
    if (operations.isEmpty()) {
      throw usage("there are no operations: the input is empty");
    }
    return operations;
  }

  private HttpCall call(List<JsonNode> operations) {
    try {
      return HttpCall.transaction(operations, Optional.ofNullable(idempotencyKey));
    } catch (IllegalArgumentException e) {
      throw usage(e.getMessage());
    }
  }

  private static String line(JsonNode operation, JsonNode outcome) {
    String key = OneLine.of(operation.path("key").asText());
    return outcome.has("type") ? "absent " + key : BatchCommand.doneLine(key, outcome);
  }

  private static CommandFailedException usage(String message) {
    return new CommandFailedException(ExitCode.USAGE, message);
  }
}
