package io.trefoil.cli.cluster;

import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.OutcomeKind;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilException;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.Transport;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil prepare-stop`: waits until a member can be stopped for a short time. Containers run it
/// before they are stopped, so it needs no shell and no argument.
@Command(
    name = "prepare-stop",
    header = "Wait until a member can safely be stopped for a short time.",
    description =
        "A member can be stopped when every partition has a quorum of complete replicas without it,"
            + " and the council has a majority. It must not be needed for writes because another"
            + " disk is full. The stop is then reserved for 30 s: during this time no second needed"
            + " member may stop. If no node can be reached, the command ends at once. While it"
            + " waits, it says why on standard error.",
    footer = {
      "  trefoil prepare-stop node-2 --wait 300    # then stop it with SIGTERM",
      "  trefoil prepare-stop                      # the node whose name is in TREFOIL_NODE_NAME"
    })
public final class PrepareStopCommand extends ResultCommand {

  /// The longest time that a node waits before it answers.
  private static final int MAX_REQUEST_SECONDS = 60;

  private static final Duration DRY_RUN_TIMEOUT = Duration.ofSeconds(3);

  private static final int MAX_WAIT = 3_600;
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  @Mixin private EndpointOptions nodes;

  @Parameters(
      paramLabel = "NAME",
      arity = "0..1",
      defaultValue = "${env:TREFOIL_NODE_NAME:-}",
      description = "The member's name. Default: TREFOIL_NODE_NAME.")
  private String name;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      defaultValue = "120",
      description = "How long to wait. Default: ${DEFAULT-VALUE}.")
  private int waitSeconds;

  @Override
  protected void run() throws InterruptedException {
    OptionCheck.between("--wait", waitSeconds, 1, MAX_WAIT);
    if (name.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.USAGE, "no member is named: give NAME, or set TREFOIL_NODE_NAME");
    }
    await(MemberCall.of(name, "prepare-stop"));
    printResult(
        document().put("name", name).put("outcome", "done"),
        name + " can now be stopped for a short time");
  }

  /// Repeats the request until the member can stop, the request is refused, or the time is over.
  private void await(HttpCall command) throws InterruptedException {
    long end = System.nanoTime() + Duration.ofSeconds(waitSeconds).toNanos();
    try (Trefoil client = nodes.client(Duration.ofSeconds(MAX_REQUEST_SECONDS))) {
      var report = new WaitReport(console);
      obstacle(client, command).ifPresent(report::waiting);
      while (true) {
        long left = Math.ceilDiv(Math.max(1, end - System.nanoTime()), 1_000_000_000L);
        long seconds = Math.min(MAX_REQUEST_SECONDS, left);
        try {
          client
              .unwrap(Transport.class)
              .send(HttpCall.post(command.path() + "?timeout=" + seconds + "s", ""))
              .orElseThrow(TrefoilException::of);
          return;
        } catch (TrefoilException e) {
          if (!mayChange(e.problem()) || System.nanoTime() + RETRY_INTERVAL.toNanos() >= end) {
            throw e;
          }
          report.waiting(e.problem().detail());
        }
        Thread.sleep(RETRY_INTERVAL);
      }
    }
  }

  /// Why the member cannot stop now. Unlike the real request, a dry run is answered at once. Its
  /// other failures are left to the real request.
  private static Optional<String> obstacle(Trefoil client, HttpCall command) {
    Transport transport = client.unwrap(Transport.class).withTimeout(DRY_RUN_TIMEOUT);
    return transport.send(HttpCall.post(command.path() + "?dry-run=true", ""))
                instanceof Answer.Failed(var problem)
            && problem.name().equals("not-safe-to-stop")
        ? Optional.of(problem.detail())
        : Optional.empty();
  }

  /// Whether a later request may have another result. Repeating it is safe, even if its outcome is
  /// unknown.
  private static boolean mayChange(RequestProblem problem) {
    return problem.status() >= 500 && problem.outcome() != OutcomeKind.REFUSED;
  }
}
