package io.trefoil.cli.simulate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.simulation.lab.SpeedTrial;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `trefoil lab speed`: measures how many events per second one core simulates.
@Command(
    name = "speed",
    header = "Measure how fast one core simulates membership, and the memory of a node.",
    description =
        "An event is one input of a node, such as a packet or an alarm. All nodes start first; then"
            + " the cluster is idle. Only the CPU time of the simulating thread counts. Memory is"
            + " the heap in use after a garbage collection, divided by the number of nodes.",
    footer = {"  trefoil lab speed", "  trefoil lab speed --nodes 10,100,1000,10000 --seconds 20"})
public final class LabSpeedCommand extends ResultCommand {

  private static final Duration SLICE = Duration.ofMillis(100);
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double KIB = 1024;

  @Option(
      names = "--nodes",
      split = ",",
      paramLabel = "N",
      defaultValue = "100,1000",
      description = "Cluster sizes. Default: ${DEFAULT-VALUE}.")
  private List<Integer> nodes;

  @Option(
      names = "--loss",
      paramLabel = "PERCENT",
      defaultValue = "0",
      description = "The percentage of packets that are lost. Default: ${DEFAULT-VALUE}.")
  private int loss;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description =
          "How long to measure each size, after a warm-up of the same length. Default: 10.")
  private int seconds;

  @Option(
      names = "--introduced",
      description =
          "Nodes start with the full member list instead of joining. Thousands of nodes start"
              + " faster this way.")
  private boolean introduced;

  @Override
  protected void run() {
    OptionCheck.atLeast("--seconds", seconds, 1);
    ArrayNode json = JsonNodeFactory.instance.arrayNode();
    for (int size : nodes) {
      ObjectNode result = measure(size);
      json.add(result);
      if (!isJson()) {
        console.print(line(result));
      }
    }
    if (isJson()) {
      console.json(json);
    }
  }

  private ObjectNode measure(int size) {
    long before = memory();
    long started = cpuNanos();
    SpeedTrial trial = trial(size);
    double start = (cpuNanos() - started) / NANOS_PER_SECOND;
    long startEvents = trial.events();
    double bytes = (double) (memory() - before) / size;
    run(trial);
    double perSecond = run(trial);
    Reference.reachabilityFence(trial);
    return document()
        .put("nodes", size)
        .put("eventsPerSecond", perSecond)
        .put("eventsPerSecondAtStart", startEvents / start)
        .put("secondsToStart", start)
        .put("bootstrap", trial.bootstrap().map(d -> d.toMillis() / 1e3).orElse(null))
        .put("bytesPerNode", bytes);
  }

  private SpeedTrial trial(int size) {
    try {
      return new SpeedTrial(1, size, loss / 100.0, introduced);
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    }
  }

  private double run(SpeedTrial trial) {
    long end = System.nanoTime() + (long) (seconds * NANOS_PER_SECOND);
    long started = cpuNanos();
    long events = 0;
    do {
      events += trial.run(SLICE);
    } while (System.nanoTime() < end);
    return events / ((cpuNanos() - started) / NANOS_PER_SECOND);
  }

  private static String line(ObjectNode result) {
    return ("%,d nodes: %,.0f events/s when idle; %,.0f events/s during the start, which took %.1f"
            + " s (%s of virtual time); %,.1f KiB per node")
        .formatted(
            result.path("nodes").asInt(),
            result.path("eventsPerSecond").asDouble(),
            result.path("eventsPerSecondAtStart").asDouble(),
            result.path("secondsToStart").asDouble(),
            bootstrap(result.path("bootstrap")),
            result.path("bytesPerNode").asDouble() / KIB);
  }

  private static String bootstrap(JsonNode seconds) {
    return seconds.isNull() ? "more than 600 s" : "%.1f s".formatted(seconds.asDouble());
  }

  /// The CPU time of this thread, which does not depend on other programs.
  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private static long memory() {
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
