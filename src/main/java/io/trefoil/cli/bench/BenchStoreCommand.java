package io.trefoil.cli.bench;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.runtime.disk.StoreBench;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil bench store`: measures how fast a node's store makes writes durable, compared with the
/// disk alone.
@Command(
    name = "store",
    header = "Measure the store of one node, and the disk alone.",
    description =
        "Each writer starts a new write when its last one is durable. Afterwards the same groups of"
            + " bytes are appended to a plain file, with one sync for each group. Latencies are in"
            + " microseconds. The written data stays in DIR.",
    footer = {"  trefoil bench store /tmp/disk-to-measure", "  trefoil bench store DIR --json"})
public final class BenchStoreCommand extends ResultCommand {

  private static final double NANOS_PER_SECOND = 1e9;

  @Parameters(
      paramLabel = "DIR",
      description = "A folder on the disk. It must be empty, or not exist yet.")
  private Path directory;

  @Option(
      names = "--writers",
      split = ",",
      paramLabel = "N",
      defaultValue = "1,16,64,256",
      description =
          "Simultaneous writes. Several numbers are measured one after the other. Default:"
              + " ${DEFAULT-VALUE}.")
  private List<Integer> writers;

  @Option(
      names = "--value-bytes",
      paramLabel = "N",
      defaultValue = "100",
      description = "The size of each value. Default: ${DEFAULT-VALUE}.")
  private int valueBytes;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      defaultValue = "5",
      description = "How long to measure each. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Override
  protected void run() throws InterruptedException {
    OptionCheck.atLeast("--seconds", seconds, 1);
    OptionCheck.atLeast("--value-bytes", valueBytes, 0);
    writers.forEach(count -> OptionCheck.atLeast("--writers", count, 1));
    try {
      print(rows());
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.REFUSED, e.getMessage());
    }
  }

  private List<StoreBench.Row> rows() throws IOException, InterruptedException {
    StoreBench bench = new StoreBench(directory, valueBytes, Duration.ofSeconds(seconds));
    List<StoreBench.Row> rows = new ArrayList<>();
    try (Progress progress = Progress.of(console, "Measuring", writers.size())) {
      for (int count : writers) {
        rows.addAll(bench.measure(count));
        progress.step(1);
      }
    }
    return rows;
  }

  private void print(List<StoreBench.Row> rows) {
    if (isJson()) {
      ArrayNode json = JsonNodeFactory.instance.arrayNode();
      for (StoreBench.Row row : rows) {
        json.add(
            Latencies.json(row.micros())
                .put("what", row.what())
                .put("writers", row.writers())
                .put("writesPerSecond", row.writes() * NANOS_PER_SECOND / row.nanos())
                .put("syncsPerSecond", row.syncs() * NANOS_PER_SECOND / row.nanos()));
      }
      console.json(json);
      return;
    }
    for (StoreBench.Row row : rows) {
      console.print(
          "%s, %d writers: %.0f writes/s in %.0f syncs/s; %s"
              .formatted(
                  row.what(),
                  row.writers(),
                  row.writes() * NANOS_PER_SECOND / row.nanos(),
                  row.syncs() * NANOS_PER_SECOND / row.nanos(),
                  Latencies.line(row.micros())));
    }
  }
}
