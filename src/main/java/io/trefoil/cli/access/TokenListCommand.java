package io.trefoil.cli.access;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.JsonTable;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.runtime.access.TokenTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `trefoil token list`: shows the tokens of a file.
@Command(
    name = "list",
    header = "Show the names and roles in a token file.",
    description =
        "Also prints the file's fingerprint. A node that has read the same tokens shows the same"
            + " number in trefoil_tokens_fingerprint.",
    footer = "  trefoil token list --file tokens")
public final class TokenListCommand extends ResultCommand {

  /// Enough to tell two tokens of one name apart.
  private static final int SHOWN_DIGITS = 12;

  @Option(names = "--file", required = true, paramLabel = "FILE", description = "The token file.")
  private Path file;

  @Override
  protected void run() {
    TokenTable table = new TokenFile(file).read();
    ObjectNode result = document().put("fingerprint", table.fingerprint());
    ArrayNode tokens = result.putArray("tokens");
    table.byHash().entrySet().stream()
        .sorted(Comparator.comparing(each -> each.getValue().name() + " " + each.getKey()))
        .forEach(
            each ->
                tokens
                    .addObject()
                    .put("name", each.getValue().name())
                    .put("roles", each.getValue().roles())
                    .put("hash", each.getKey().substring(0, SHOWN_DIGITS)));
    List<String> lines =
        new ArrayList<>(JsonTable.of(tokens, List.of("name", "roles", "hash")).lines());
    table
        .withoutToken()
        .map(ClientRights::roles)
        .ifPresent(
            roles -> {
              result.put("withoutToken", roles);
              lines.add("Without a token: " + roles);
            });
    lines.add(table.toString());
    printResult(result, String.join("\n", lines));
  }
}
