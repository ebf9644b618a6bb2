package io.trefoil.cli.bench;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.bench.BenchPlan.Load;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.ResultCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `trefoil bench`: measures how fast a cluster answers.
@Command(
    name = "bench",
    header = "Measure the speed of a cluster.",
    description =
        "Each client sends a new request when the last one is answered. Requests read or write keys"
            + " that begin with 'bench/'. Latencies are in microseconds. With --rate, requests do"
            + " not wait for each other, and their latencies include the time for which they were"
            + " late.",
    footer = {
      "  trefoil bench",
      "  trefoil bench --endpoint localhost:8080,localhost:8081 --clients 16,64 --mix 50",
      "  trefoil bench --clients 64 --histogram --json",
      "  trefoil bench --fill --keys 100000 --clients 32",
      "  trefoil bench --rate 1000 --seconds 60"
    })
public final class BenchCommand extends ResultCommand {

  /// No event loop sends more requests than this.
  private static final int MAX_PER_SECOND = 1_000_000;

  @Mixin private EndpointOptions nodes;

  @Option(
      names = "--mix",
      paramLabel = "PERCENT",
      defaultValue = "50",
      description = "The percentage of reads. Default: ${DEFAULT-VALUE}.")
  private int mix;

  @Option(
      names = "--keys",
      paramLabel = "N",
      defaultValue = "10000",
      description = "The number of different keys. Default: ${DEFAULT-VALUE}.")
  private int keys;

  @Option(
      names = "--value-bytes",
      paramLabel = "N",
      defaultValue = "100",
      description = "The size of each value. Default: ${DEFAULT-VALUE}.")
  private int valueBytes;

  @Option(
      names = "--clients",
      split = ",",
      paramLabel = "N",
      defaultValue = "64",
      description =
          "Simultaneous requests. Several numbers are measured one after the other. Default:"
              + " ${DEFAULT-VALUE}.")
  private List<Integer> clients;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "Requests per second, 1 to 1000000, sent whether or not earlier ones are answered.")
  private Integer rate;

  @Option(names = "--fill", description = "Write every key once, in order, and measure that.")
  private boolean fill;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "5",
      description = "How long to run before the measurement starts. Default: ${DEFAULT-VALUE}.")
  private int warmUp;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description = "How long to measure. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(
      names = "--histogram",
      description = "Print all percentiles, in the format of HdrHistogram.")
  private boolean histogram;

  @Override
  protected void run() {
    check();
    List<BenchResult> results = new ArrayList<>();
    try (Progress progress = Progress.of(console, "Measuring", clients.size())) {
      for (int count : clients) {
        results.add(BenchRun.of(plan(count)));
        progress.step(1);
      }
    }
    print(results);
    setExitCode((results.stream().allMatch(this::isDone) ? ExitCode.OK : ExitCode.NOT_DONE).code());
  }

  /// A store that is filled must have every key. Otherwise single failures are a part of the
  /// result.
  private boolean isDone(BenchResult result) {
    return fill ? result.failures() == 0 : result.operations() > 0;
  }

  private void check() {
    OptionCheck.atLeast("--keys", keys, 1);
    OptionCheck.atLeast("--value-bytes", valueBytes, 0);
    OptionCheck.atLeast("--warm-up", warmUp, 0);
    OptionCheck.atLeast("--seconds", seconds, 1);
    clients.forEach(count -> OptionCheck.atLeast("--clients", count, 1));
    if (rate != null) {
      OptionCheck.between("--rate", rate, 1, MAX_PER_SECOND);
      if (fill) {
        throw new CommandFailedException(ExitCode.USAGE, "--fill and --rate exclude each other");
      }
    }
    OptionCheck.between("--mix", mix, 0, 100);
  }

  private BenchPlan plan(int count) {
    return new BenchPlan(
        nodes.endpoints(),
        nodes.headersWithCluster(),
        nodes.tls(),
        nodes.timeout(),
        mix,
        keys,
        valueBytes,
        load(count));
  }

  private Load load(int count) {
    if (fill) {
      return new Load.Fill(count);
    }
    Duration before = Duration.ofSeconds(warmUp);
    Duration measured = Duration.ofSeconds(seconds);
    return rate == null
        ? new Load.Closed(count, before, measured)
        : new Load.Open(count, rate, before, measured);
  }

  private void print(List<BenchResult> results) {
    if (isJson()) {
      ArrayNode json = JsonNodeFactory.instance.arrayNode();
      results.forEach(result -> json.add(json(result)));
      console.json(json);
      return;
    }
    for (BenchResult result : results) {
      console.print(
          "%d clients: %.0f operations/s, %d failed"
              .formatted(result.clients(), result.perSecond(), result.failures()));
      result
          .firstFailure()
          .ifPresent(why -> console.print("  the first failure: " + OneLine.of(why)));
      print("reads", result.reads());
      print("writes", result.writes());
    }
  }

  private void print(String what, Histogram micros) {
    if (micros.getTotalCount() > 0) {
      console.print("  " + what + ": " + Latencies.line(micros));
      if (histogram) {
        micros.outputPercentileDistribution(console.out(), 1.0);
      }
    }
  }

  private static ObjectNode json(BenchResult result) {
    ObjectNode json = document();
    json.put("clients", result.clients())
        .put("operationsPerSecond", result.perSecond())
        .put("failed", result.failures())
        .put("firstFailure", result.firstFailure().orElse(null));
    json.set("reads", Latencies.json(result.reads()));
    json.set("writes", Latencies.json(result.writes()));
    return json;
  }
}
