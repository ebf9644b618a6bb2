package io.trefoil.cli.local;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.files.FileErrors;
import io.trefoil.runtime.settings.MemoryPlan;
import io.trefoil.runtime.settings.Replication;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `trefoil local`: runs a cluster of processes on this machine, for tests and first steps.
@Command(
    name = "local",
    subcommands = {LocalKillCommand.class, LocalStartCommand.class},
    header = "Run a cluster of separate processes on this machine.",
    description =
        "Runs until Ctrl-C. The nodes listen on the loopback address only. Their data and logs are"
            + " in one folder. The next run uses the same data.",
    footer = {
      "  trefoil local",
      "  trefoil local kill node-1                 # in another terminal",
      "  trefoil local start node-1",
      "  trefoil local --nodes 5 --data /tmp/five --fresh",
      "  trefoil local --replication 5             # any two of five may fail",
      "  trefoil local --http-port 9080 --peer-port 9400",
      "  trefoil local -Dquarkus.log.level=DEBUG   # any setting, for every node"
    })
public final class LocalCommand extends ResultCommand {

  private static final int USUAL_REPLICAS = 3;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "The number of nodes. Default: the replication factor.")
  private Integer nodes;

  @Option(
      names = "--replication",
      paramLabel = "REPLICAS",
      defaultValue = "" + USUAL_REPLICAS,
      description =
          "The replicas of each key in a new cluster: with 3 any one node may fail, with 5 any"
              + " two. Default: ${DEFAULT-VALUE}.")
  private int replication;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = ClusterFile.USUAL_FOLDER,
      description =
          "The folder for data and logs. Default: ${DEFAULT-VALUE} in the current folder.")
  private Path data;

  @Option(
      names = "--fresh",
      description =
          "First delete the data of earlier runs. This works only in a folder that 'trefoil local'"
              + " created.")
  private boolean fresh;

  @Option(
      names = "--http-port",
      paramLabel = "PORT",
      defaultValue = "" + LocalPlan.DEFAULT_HTTP_PORT,
      description =
          "The HTTP port of the first node. Each further node adds 1. Default: ${DEFAULT-VALUE}.")
  private int httpPort;

  @Option(
      names = "--peer-port",
      paramLabel = "PORT",
      defaultValue = "7400",
      description =
          "The peer port of the first node. Each further node adds 10. Default: ${DEFAULT-VALUE}.")
  private int peerPort;

  @Option(
      names = "--resp-port",
      paramLabel = "PORT",
      defaultValue = "6379",
      description =
          "The Redis port of the first node. Each further node adds 1. If one is taken, the next"
              + " free ones are used. Default: ${DEFAULT-VALUE}.")
  private int respPort;

  @Option(names = "--memory", description = "Keep the data in memory only.")
  private boolean memory;

  @Option(
      names = "--start-timeout",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description =
          "How long to wait for starting nodes that make no progress. Default: ${DEFAULT-VALUE}.")
  private int startTimeoutSeconds;

  @Option(
      names = "-D",
      paramLabel = "NAME=VALUE",
      description = "A setting for every node. Can be repeated.")
  private Map<String, String> settings = new LinkedHashMap<>();

  @Override
  protected void run() throws InterruptedException {
    try {
      new LocalRun(console, isJson(), ClusterFile.defaultLink(System.getenv()))
          .run(plan(), NodeCommandLine.ofThisProcess(), fresh, startTimeout());
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.REFUSED, FileErrors.message(e));
    }
  }

  private LocalPlan plan() {
    OptionCheck.noSecret(settings);
    Map<String, String> all = new LinkedHashMap<>();
    // In a container, each node would take all of its memory.
    all.put(MemoryPlan.KEY, System.getenv().getOrDefault("TREFOIL_MEMORY", MemoryPlan.USUAL));
    // A developer waits for the cluster, and no crowd of clients does.
    all.put("trefoil.slow-start", System.getenv().getOrDefault("TREFOIL_SLOW_START", "0s"));
    if (memory) {
      all.put("trefoil.storage.engine", "memory");
    }
    int size = nodes == null ? replication : nodes;
    if (replication != USUAL_REPLICAS) {
      checkReplication(size);
      all.put(Replication.KEY, Integer.toString(replication));
    }
    all.putAll(settings);
    return new LocalPlan(
        size, data.toAbsolutePath().normalize(), httpPort, peerPort, respPort, all);
  }

  private void checkReplication(int size) {
    Optional<String> refusal = Replication.refusalOf(replication);
    if (refusal.isPresent()) {
      throw new IllegalArgumentException("--replication " + refusal.get());
    }
    if (size < replication) {
      throw new IllegalArgumentException(
          "--nodes is %d, but %d replicas need as many nodes".formatted(size, replication));
    }
  }

  private Duration startTimeout() {
    OptionCheck.atLeast("--start-timeout", startTimeoutSeconds, 1);
    return Duration.ofSeconds(startTimeoutSeconds);
  }
}
