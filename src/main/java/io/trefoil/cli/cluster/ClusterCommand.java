package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.HttpCall;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.JsonTable;
import io.trefoil.cli.console.OutputOptions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `trefoil cluster`: shows the cluster as one node sees it.
@Command(
    name = "cluster",
    header = "Show the cluster as one node sees it.",
    description = "Shows the members, and the state of the data.",
    footer = {
      "  trefoil cluster",
      "  trefoil cluster --endpoint localhost:8081   # as another node sees it",
      "  trefoil cluster --watch                     # then print each new event",
      "  trefoil cluster --json"
    })
public final class ClusterCommand implements Callable<Integer> {

  private static final List<String> FIELDS =
      List.of(
          "name",
          "id",
          "epoch",
          "stable",
          "replication",
          "council",
          "steward",
          "partitions",
          "waitingFor",
          "damaged",
          "outdated",
          "awaited");

  private static final List<String> COLUMNS =
      List.of(
          "name",
          "id",
          "standing",
          "state",
          "http",
          "peer",
          "zone",
          "version",
          "primaries",
          "replicas",
          "keys",
          "bytes",
          "diskUsePercent",
          "epoch",
          "clockOffsetMs");

  @Mixin private EndpointOptions nodes;
  @Mixin private OutputOptions output;

  @Option(
      names = "--watch",
      description =
          "Then print a line for each event, until Ctrl-C. With --json, each line is a JSON"
              + " object.")
  private boolean watch;

  private final Console console;

  public ClusterCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    JsonNode view = nodes.send(HttpCall.get("/v1/cluster")).json("members");
    if (output.json()) {
      if (watch) {
        console.print(view.toString());
      } else {
        console.json(view);
      }
    } else {
      JsonTable.lines(view, FIELDS).forEach(console::print);
      console.print("");
      JsonTable.byName(view.path("members"), COLUMNS).lines().forEach(console::print);
      remark(view).ifPresent(sentence -> List.of("", sentence).forEach(console::print));
    }
    if (watch) {
      new EventWatch(console, output.json()).follow(nodes);
    }
    return ExitCode.OK.code();
  }

  /// What the operator must know first: that keys wait, or that there is no place for their copies.
  private static Optional<String> remark(JsonNode view) {
    if (view.hasNonNull("outage")) {
      return Optional.of(JsonTable.text(view.path("outage").path("sentence")));
    }
    int copies = view.path("replication").asInt();
    long active =
        view.path("members")
            .valueStream()
            .filter(member -> member.path("standing").asText().equals("active"))
            .count();
    return active >= copies
        ? Optional.empty()
        : Optional.of(
            "Each key has only %d of %d copies: there are too few members."
                .formatted(active, copies));
  }
}
