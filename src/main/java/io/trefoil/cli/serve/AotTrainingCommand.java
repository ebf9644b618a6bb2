package io.trefoil.cli.serve;

import io.quarkus.runtime.Quarkus;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.local.LocalFolder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `trefoil aot-training`: starts a node of a cluster of three on free ports, uses it, and stops
/// it. Meanwhile the build records the AOT cache, with which later starts are faster. The other two
/// nodes run in the same process.
@Command(
    name = "aot-training",
    hidden = true,
    header = "Start a cluster, use it and stop it, while the build records the AOT cache.")
public final class AotTrainingCommand implements Callable<Integer> {

  private static final String HOST = "127.0.0.1";

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "The folder for the node's data. Data of an earlier run is deleted.")
  private Path data;

  private final Console console;

  public AotTrainingCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    LocalFolder.lock(data, true).close();
    List<Integer> ports = freePorts(1 + AotTrainingApplication.NODES);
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
    return ExitCode.OK.code();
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

  private static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      while (sockets.size() < count) {
        sockets.add(new ServerSocket(0, 1, InetAddress.ofLiteral(HOST)));
      }
      return sockets.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket socket : sockets) {
        socket.close();
      }
    }
  }
}
