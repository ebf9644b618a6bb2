package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.http.HttpCall;
import io.trefoil.runtime.settings.ProgramName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil decommission`: moves a member's data to other members, and removes it.
@Command(
    name = "decommission",
    header = "Remove a member: its data moves to the other members.",
    description =
        "The member works until it holds no more data. Then it can be stopped permanently, and stays out if it starts again. The"
            + " command is refused if too few members would be left for all replicas.",
    footer = {
      "  trefoil decommission node-4",
      "  trefoil decommission node-4 --watch     # wait until it holds no more data",
      "  trefoil decommission node-4 node-5 --lost   # after stopping them for good"
    })
public final class DecommissionCommand extends ResultCommand {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  @Mixin private EndpointOptions nodes;

  @Parameters(index = "0", paramLabel = "NAME", description = "The member's name.")
  private String name;

  @Parameters(
      index = "1..*",
      paramLabel = "MORE",
      description = "With --lost, the names of further members.")
  private List<String> more = new ArrayList<>();

  @Option(
      names = "--watch",
      description = "Wait until the member holds no more data, and show the progress.")
  private boolean watch;

  @Option(
      names = "--lost",
      description =
          "The member is dead and its disk is lost. It may only be cut off, so first ask the other nodes, and stop it for good."
              + " Partitions that wait for it go on with the"
              + " replicas that are left; writes that only lost disks had are gone. An empty node that runs under its name is not affected.")
  private boolean lost;

  /// The epoch of the newest map that a node told of.
  private long epoch = 1;

  @Override
  protected void run() throws InterruptedException {
    if (lost) {
      giveUp();
      return;
    }
    if (!more.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.USAGE, "only --lost takes several names; remove one member at a time");
    }
    JsonNode member = nodes.json(MemberCall.of(name, "decommission"), "replicas");
    if (watch) {
      member = awaitEmpty(member);
    }
    int left = member.path("replicas").asInt();
    printResult(
        member,
        left == 0
            ? name + " holds no more data: it can be stopped permanently"
            : name + " is leaving: it still holds " + left + " partitions");
    if (left == 0) {
      console.message(
          ProgramName.in(
                  "after stopping it, take it out of the seeds: 'trefoil init --remove %s' does that")
              .formatted(name));
    }
  }

  private void giveUp() {
    List<String> names = Stream.concat(Stream.of(name), more.stream()).toList();
    for (String each : names) {
      nodes.send(MemberCall.of(each, "give-up"));
      printResult(
          document().put("name", each).put("outcome", "done"),
          each + " is given up: nothing waits for it any more");
    }
  }

  private JsonNode awaitEmpty(JsonNode first) throws InterruptedException {
    JsonNode member = first;
    int total = first.path("replicas").asInt();
    if (!console.interactive()) {
      console.message(name + " is leaving: it still holds " + total + " partitions");
    }
    try (Progress progress = Progress.of(console, "Moving data", total)) {
      while (member.path("replicas").asInt() > 0) {
        progress.stepTo(Math.max(0, total - member.path("replicas").asInt()));
        Thread.sleep(POLL_INTERVAL);
        member = next(member);
        requireLeaving(member);
      }
      progress.stepTo(total);
    }
    return member;
  }

  /// The member as it is now. If it is not in the map any more, it stores nothing. A node without a
  /// map, or with an older one, cannot tell.
  private JsonNode next(JsonNode member) {
    JsonNode cluster = nodes.json(HttpCall.get("/v1/cluster"), "members");
    if (cluster.path("epoch").asLong() < epoch) {
      return member;
    }
    epoch = cluster.path("epoch").asLong();
    return cluster
        .path("members")
        .valueStream()
        .filter(m -> m.path("id").equals(member.path("id")))
        .findFirst()
        .orElseGet(() -> member.<ObjectNode>deepCopy().put("replicas", 0));
  }

  private void requireLeaving(JsonNode member) {
    if (member.path("status").asText().equals("active")) {
      throw new CommandFailedException(
          ExitCode.REFUSED, name + " was recommissioned in the meantime");
    }
  }
}
