package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.JsonTable;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.http.HttpCall;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `trefoil await-stable`: waits until the cluster is stable, for scripts.
@Command(
    name = "await-stable",
    header = "Wait until every key has all its replicas, and they are equal.",
    description =
        "Waits until a node reports that the cluster is stable, and says on standard error what"
            + " it waits for. If that takes too long, it prints"
            + " the state of the partitions and ends with exit code 3.",
    footer = {
      "  trefoil await-stable --wait 600",
      "  trefoil await-stable -e localhost:8080,localhost:8081 --json"
    })
public final class AwaitStableCommand extends ResultCommand {

  private static final int MAX_WAIT = 86_400;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  @Mixin private EndpointOptions nodes;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      defaultValue = "120",
      description = "How long to wait. Default: ${DEFAULT-VALUE}.")
  private int waitSeconds;

  @Override
  protected void run() throws InterruptedException {
    OptionCheck.between("--wait", waitSeconds, 0, MAX_WAIT);
    JsonNode view = await();
    printResult(view, "stable, with cluster map " + view.path("epoch").asLong());
  }

  /// Polls until the cluster is stable, and returns its view. It also continues if no node answers,
  /// because nodes may be restarting.
  private JsonNode await() throws InterruptedException {
    long end = System.nanoTime() + Duration.ofSeconds(waitSeconds).toNanos();
    var report = new WaitReport(console);
    while (true) {
      CommandFailedException failure;
      String why;
      try {
        JsonNode view = nodes.json(HttpCall.get("/v1/cluster"), "stable");
        if (view.path("stable").asBoolean()) {
          return view;
        }
        failure = unstable(view);
        why = obstacles(view.path("summary"));
      } catch (CommandFailedException e) {
        failure = e;
        why = e.getMessage();
      }
      if (failure.exitCode() != ExitCode.NOT_DONE
          || System.nanoTime() + POLL_INTERVAL.toNanos() >= end) {
        throw failure;
      }
      report.waiting(why);
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /// The worst problem need not be the one that keeps the cluster from being stable.
  private static String obstacles(JsonNode summary) {
    return summary.path("problems").size() > 1
        ? summary
            .path("problems")
            .valueStream()
            .map(each -> textOf(each, "message"))
            .collect(Collectors.joining(" "))
        : textOf(summary, "message", "reason");
  }

  private static String textOf(JsonNode summary, String... fields) {
    return Stream.of(fields)
        .filter(summary::hasNonNull)
        .map(field -> JsonTable.text(summary.get(field)))
        .collect(Collectors.joining(" "));
  }

  private CommandFailedException unstable(JsonNode view) {
    String partitions = String.join("", JsonTable.lines(view, List.of("partitions")));
    String why = (". " + textOf(view.path("summary"), "message", "reason", "advice")).strip();
    return new CommandFailedException(
        ExitCode.NOT_DONE,
        "not stable after " + waitSeconds + " s; " + partitions.replace("  ", " ") + why);
  }
}
