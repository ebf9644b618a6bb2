package io.trefoil.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.http.HttpCall;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `trefoil token whoami`: asks a node what it makes of this client's token.
@Command(
    name = "whoami",
    header = "Ask a node for the name and the roles of your token.",
    footer = "  trefoil token whoami --token-file shop.token")
public final class TokenWhoamiCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;

  @Override
  protected void run() {
    JsonNode caller = nodes.json(HttpCall.get("/v1/whoami"), "grants");
    String roles =
        caller
            .path("grants")
            .valueStream()
            .map(grant -> grant.path("role").asText() + prefixOf(grant))
            .collect(Collectors.joining(","));
    String name =
        caller.hasNonNull("name") ? caller.get("name").asText() : "a client without a token";
    String end = caller.hasNonNull("expires") ? ", until " + caller.get("expires").asText() : "";
    printResult(caller, OneLine.of(name + ": " + roles + end));
  }

  private static String prefixOf(JsonNode grant) {
    String prefix = grant.path("prefix").asText();
    return prefix.isEmpty() ? "" : ":" + prefix;
  }
}
