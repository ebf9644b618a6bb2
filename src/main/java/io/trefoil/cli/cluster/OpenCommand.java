package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.http.HttpCall;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `trefoil open`: lets a cluster that waits for its restore serve clients.
@Command(
    name = "open",
    header = "Let a cluster that waits for its restore serve clients.",
    description =
        "'trefoil restore --open' does this by itself. Use this command to open a cluster with"
            + " whatever data it has now. Nothing closes a cluster again.",
    footer = {
      "  trefoil open",
      "  trefoil open --replaces 5f1c9e0a77b3d214   # also if it is open already"
    })
public final class OpenCommand extends ResultCommand {

  /// The path of this admin command.
  public static final String PATH = "/v1/cluster/open";

  @Mixin private EndpointOptions nodes;

  @Option(
      names = "--replaces",
      paramLabel = "ID",
      description =
          "The id of a lost cluster. Its running Java clients move to this cluster when they find it"
              + " at their addresses.")
  private String replaces;

  @Override
  protected void run() {
    ObjectNode body = document();
    Optional.ofNullable(replaces).ifPresent(id -> body.put("replaces", id));
    nodes.send(HttpCall.post(PATH, body.toString()));
    printResult(
        body.put("outcome", "done"),
        "the cluster is open" + (replaces == null ? "" : ", in place of cluster " + replaces));
  }
}
