package io.trefoil.testkit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a cluster takes from this machine: a temporary folder, and ports. Nodes count from 0. */
final class ClusterSite {
  /** Settings that the kit chooses, or with which it could not reach its nodes. */
  static final Set<String> RESERVED =
      Set.of(
          "trefoil.node.name",
          "trefoil.node.data-dir",
          "trefoil.cluster.seeds",
          "trefoil.peer.host",
          "trefoil.peer.port",
          "trefoil.resp.port",
          "quarkus.http.host",
          "quarkus.http.port",
          "quarkus.http.insecure-requests");

  /** Variables that are meant for the application under test. */
  private static final Pattern FOREIGN =
      Pattern.compile("(?i)(TREFOIL|QUARKUS|SMALLRYE|OTEL)[_.].*|.*JAVA_(TOOL_)?OPTIONS");

  private final Path folder;
  private final Path work;
  private final List<NodePorts> ports = new ArrayList<>();
  private List<String> program;

  ClusterSite() throws IOException {
    folder = Files.createTempDirectory("trefoil-testkit-").toAbsolutePath();
    work = Files.createDirectory(folder.resolve("work"));
  }

  void prepare(int nodes) throws IOException {
    program =
        ServerProgram.command(
            System.getProperty(ServerProgram.PROPERTY, ""), work.resolve("server"));
    while (ports.size() < nodes) {
      ports.add(NodePorts.reserve());
    }
  }

  String name(int node) {
    return "node-" + (node + 1);
  }

  NodePorts ports(int node) {
    return ports.get(node);
  }

  ProcessBuilder command(int node, Map<String, String> settings) {
    List<String> words = new ArrayList<>(program);
    words.addAll(
        List.of(
            "serve",
            "--name=" + name(node),
            "--data=" + work.resolve(name(node)),
            "--seeds=" + seeds(),
            "--http-port=" + ports(node).http(),
            "--peer-port=" + ports(node).peer(),
            "--resp-port=" + ports(node).resp(),
            "--stop-with=" + ProcessHandle.current().pid(),
            "-Dquarkus.http.host=" + NodePorts.HOST,
            "-Dquarkus.http.insecure-requests=enabled",
            "-Dtrefoil.peer.host=" + NodePorts.HOST));
    settings.forEach((name, value) -> words.add("-D" + name + "=" + value));
    File log = folder.resolve(name(node) + ".log").toFile();
    // In the project's folder, a node would read the application's .env and config/.
    ProcessBuilder command = new ProcessBuilder(words).directory(work.toFile());
    command.environment().keySet().removeIf(FOREIGN.asMatchPredicate());
    // In a container, each node would take all of its memory. A setting replaces this.
    command.environment().put("TREFOIL_MEMORY", "512M");
    // A test waits for a restarted node, and no crowd of clients does.
    command.environment().put("TREFOIL_SLOW_START", "0s");
    return command.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log));
  }

  private String seeds() {
    return ports.stream()
        .map(each -> NodePorts.HOST + ":" + each.peer())
        .collect(Collectors.joining(","));
  }

  void release(boolean keepsLogs) {
    try (Stream<Path> files = Files.walk(keepsLogs ? work : folder)) {
      for (NodePorts each : ports) {
        each.claim().close();
      }
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot remove " + folder, e);
    }
  }
}
