package io.trefoil.cli.simulate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.simulation.lab.StoreRow;
import io.trefoil.simulation.lab.StoreTrial;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `trefoil lab store`: measures the start, the balance and the repair of a large store.
@Command(
    name = "store",
    header = "Measure a whole store in virtual time: its start, its balance, its repair.",
    description =
        "All nodes start together, and keys are written. Then one node crashes, it is evicted after"
            + " 30 s, and other nodes get new replicas of its keys. The last column shows the"
            + " project's goals.",
    footer = {"  trefoil lab store", "  trefoil lab store --nodes 200 --keys 100000"})
public final class LabStoreCommand extends ResultCommand {

  private static final Duration EVICTION = Duration.ofSeconds(30);

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "10",
      description = "The number of nodes, at least 4. Default: ${DEFAULT-VALUE}.")
  private int nodes;

  @Option(
      names = "--keys",
      paramLabel = "N",
      defaultValue = "10000",
      description = "The number of keys. Default: ${DEFAULT-VALUE}.")
  private int keys;

  @Option(
      names = "--partitions",
      paramLabel = "N",
      defaultValue = "4096",
      description = "The number of partitions, a power of two. Default: ${DEFAULT-VALUE}.")
  private int partitions;

  @Option(
      names = "--seed",
      paramLabel = "SEED",
      defaultValue = "1",
      description = "The seed of all random decisions. Default: ${DEFAULT-VALUE}.")
  private long seed;

  @Override
  protected void run() {
    StoreRow row;
    try {
      row = StoreTrial.run(seed, nodes, keys, partitions);
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    }
    if (isJson()) {
      console.json(json(row));
    } else {
      print(row);
    }
    boolean sound = row.wrongReplicas() == 0 && row.surplusReplicas() == 0 && row.notDone() == 0;
    setExitCode((sound && row.repaired().isPresent() ? ExitCode.OK : ExitCode.REFUSED).code());
  }

  private void print(StoreRow row) {
    console.print("| what | measured | goal |");
    console.print("| --- | --- | --- |");
    print("nodes, keys", "%,d, %,d".formatted(row.nodes(), row.keys()), "");
    print("start of all nodes until every partition has all replicas", seconds(row.whole()), "");
    print("writing all keys", seconds(Optional.of(row.written())), "");
    print("writes not acknowledged", "%d".formatted(row.notDone()), "0");
    print("peak-to-mean keys per node", "%.3f".formatted(row.peakToMean()), "<= 1.10");
    print(
        "three replicas again, after the eviction of one node",
        seconds(row.repaired().map(EVICTION::minus).map(Duration::negated)),
        "< 60 s");
    print("keys without equal replicas on their voters", "%d".formatted(row.wrongReplicas()), "0");
    print(
        "surplus replicas, on nodes that are not voters",
        "%d".formatted(row.surplusReplicas()),
        "0");
  }

  private void print(String what, String measured, String goal) {
    console.print("| " + what + " | " + measured + " | " + goal + " |");
  }

  private static ObjectNode json(StoreRow row) {
    return document()
        .put("nodes", row.nodes())
        .put("keys", row.keys())
        .put("wholeSeconds", number(row.whole()))
        .put("writtenSeconds", number(Optional.of(row.written())))
        .put("notDone", row.notDone())
        .put("peakToMean", row.peakToMean())
        .put("repairedSeconds", number(row.repaired()))
        .put("wrongReplicas", row.wrongReplicas())
        .put("surplusReplicas", row.surplusReplicas())
        .put("events", row.events())
        .put("virtualSeconds", row.virtualTime().toSeconds());
  }

  private static String seconds(Optional<Duration> duration) {
    return duration.map(d -> "%.1f s".formatted(d.toMillis() / 1e3)).orElse("–");
  }

  private static Double number(Optional<Duration> duration) {
    return duration.map(d -> d.toMillis() / 1e3).orElse(null);
  }
}
