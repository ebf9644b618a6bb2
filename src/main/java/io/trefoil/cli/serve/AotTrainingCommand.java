package io.trefoil.cli.serve;

import static io.trefoil.cli.local.LocalPlan.HOST;

import io.quarkus.runtime.Quarkus;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.Subcommand;
import io.trefoil.cli.local.LocalFolder;
import io.trefoil.cli.local.PortCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `trefoil aot-training`: starts a node of a cluster of three on free ports, uses it, and stops
/// it. Meanwhile the build records the AOT cache, with which later starts are faster. The other two
/// nodes run in the same process.
@Command(
    name = "aot-training",
    hidden = true,
    header = "Start a cluster, use it and stop it, while the build records the AOT cache.")
public final class AotTrainingCommand extends Subcommand {

  /// The ports are chosen from 10,000 to 19,999.
  private static final int FIRST_PORT = 10_000;

  private static final int PORTS = 10_000;
  private static final int ATTEMPTS = 100;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "The folder for the node's data. Data of an earlier run is deleted.")
  private Path data;

  @Override
  protected void run() throws IOException {
    LocalFolder.lock(data, true).close();
    List<Integer> ports = freePorts(1 + AotTrainingApplication.NODES, new Random());
    String http = Integer.toString(ports.getFirst());
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("quarkus.http.host", HOST);
    settings.put("quarkus.http.port", http);
    settings.put("trefoil.cluster.seeds", seeds(ports.subList(1, ports.size())));
    settings.put("trefoil.peer.host", HOST);
    settings.put("trefoil.peer.port", Integer.toString(ports.get(1)));
    settings.put("trefoil.node.name", "node-0");
    settings.put("trefoil.node.data-dir", data.resolve("node-0").toString());
    settings.forEach(System::setProperty);
    Quarkus.run(AotTrainingApplication.class, this::ended, "http://" + HOST + ":" + http);
  }

  private void ended(int code, Throwable thrown) {
    if (thrown != null) {
      StartFailure.print(console, thrown, false);
    }
    System.exit(code);
  }

  private static String seeds(List<Integer> ports) {
    return ports.stream().map(port -> HOST + ":" + port).collect(Collectors.joining(","));
  }

  /// Some ports in a row that are free now. They are bound many seconds later. So they are below
  /// the ports that the system gives to outgoing connections: any program could get one of those.
  ///
  /// @param random chooses where to look, so that two builds on one machine get different ports
  /// @throws CommandFailedException if it finds none
  static List<Integer> freePorts(int count, RandomGenerator random) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int first = FIRST_PORT + count * random.nextInt(PORTS / count);
      List<Integer> ports = IntStream.range(first, first + count).boxed().toList();
      if (ports.stream().allMatch(PortCheck::isFree)) {
        return ports;
      }
    }
    throw new CommandFailedException(
        ExitCode.REFUSED, "no free ports were found from " + FIRST_PORT + " on");
  }
}
