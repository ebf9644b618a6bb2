package io.trefoil.processes.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.Ports;
import io.trefoil.WaitLimit;
import io.trefoil.cli.console.ExitCode;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/// A cluster of packaged processes on free ports, started with `trefoil local`.
public final class RunningCluster implements AutoCloseable {

  private static final Duration START = WaitLimit.MAX_WAIT;
  private static final Duration STOP = WaitLimit.MAX_WAIT;
  private static final int PEER_STEP = 10;

  /// How many nodes can join later.
  private static final int SPARE = 1;

  /// The value of `JDK_JAVA_OPTIONS` for the nodes.
  private static final String QUICK_COMPILER = String.join(" ", Packaged.QUICK_COMPILER);

  private final Process local;
  private final JsonNode told;
  private final Map<Integer, ProcessHandle> current = new HashMap<>();
  private final Path folder;

  private RunningCluster(Process local, JsonNode told, Path folder) {
    this.local = local;
    this.told = told;
    this.folder = folder;
  }

  /// Starts the cluster and waits until it is ready.
  ///
  /// @param settings for every node, each as `name=value`
  public static RunningCluster start(int size, Path folder, String... settings) throws IOException {
    Path out = folder.resolve("local.out");
    Path err = folder.resolve("local.err");
    List<String> arguments = new ArrayList<>(arguments(size, folder));
    List.of(settings).forEach(setting -> arguments.add("-D" + setting));
    String shell = ownFolders(folder) + "JDK_JAVA_OPTIONS='" + QUICK_COMPILER + "' exec \"$@\"";
    Process local = Packaged.startIn(shell, out, err, arguments);
    try {
      Awaitility.await()
          .atMost(START)
          .until(() -> !local.isAlive() || Files.readString(out).endsWith("}\n"));
      if (!local.isAlive()) {
        throw new IllegalStateException("it did not start: " + Files.readString(err));
      }
      return new RunningCluster(local, new ObjectMapper().readTree(out.toFile()), folder);
    } catch (RuntimeException e) {
      local.destroy();
      throw e;
    }
  }

  /// Keeps commands away from the clusters of the user who runs the tests.
  private static String ownFolders(Path folder) {
    return "unset TREFOIL_ENDPOINT TREFOIL_CONTEXT; "
        + "export XDG_STATE_HOME='%s' XDG_CONFIG_HOME='%1$s'; ".formatted(folder);
  }

  /// Runs `trefoil` as in a second terminal. It is repeated while it is not done or its outcome is
  /// unknown, and must then succeed.
  ///
  /// @param arguments as a shell takes them
  /// @return its standard output
  public String type(String arguments) throws IOException {
    Path out = folder.resolve("typed.out");
    Path err = folder.resolve("typed.err");
    String shell = ownFolders(folder) + "exec \"$@\" " + arguments;
    int code =
        Awaitility.await()
            .alias(arguments)
            .atMost(START)
            .until(
                () -> Packaged.startIn(shell, out, err, List.of()).waitFor(),
                exit -> exit != ExitCode.NOT_DONE.code() && exit != ExitCode.UNKNOWN.code());
    assertEquals(0, code, arguments + ": " + Files.readString(err));
    return Files.readString(out);
  }

  private static List<String> arguments(int size, Path folder) {
    return List.of(
        "local",
        "--json",
        "--nodes=" + size,
        "--data=" + folder.resolve("data"),
        "--http-port=" + Ports.free(size + SPARE, 1),
        "--peer-port=" + Ports.free(size + SPARE, PEER_STEP),
        "--resp-port=" + Ports.free(size + SPARE, 1),
        "--start-timeout=" + START.toSeconds());
  }

  /// The endpoints of some nodes, separated by commas.
  ///
  /// @param nodes their numbers, from 1
  public String endpoints(int... nodes) {
    return IntStream.of(nodes)
        .mapToObj(node -> node(node).path("http").asText())
        .collect(Collectors.joining(","));
  }

  /// A node's port for the Redis protocol.
  public int respPort(int node) {
    return port(node, "redis");
  }

  /// The latest process of a node.
  public ProcessHandle process(int node) {
    return current.computeIfAbsent(
        node, _ -> ProcessHandle.of(node(node).path("pid").asLong()).orElseThrow());
  }

  /// Finds the new process of the one node that `trefoil local start` has started again.
  public void noteNewProcess(int node) {
    List<String> first = told.findValuesAsText("pid");
    current.put(
        node,
        local()
            .children()
            .filter(child -> !first.contains(Long.toString(child.pid())))
            .findFirst()
            .orElseThrow());
  }

  /// The number of the node with a name, from 1.
  public int number(String name) {
    return IntStream.rangeClosed(1, told.path("nodes").size())
        .filter(node -> node(node).path("name").asText().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /// Kills several nodes at the same time, like a power cut.
  public void kill(List<Integer> nodes) {
    List<ProcessHandle> processes = nodes.stream().map(this::process).toList();
    processes.forEach(ProcessHandle::destroyForcibly);
    processes.forEach(process -> process.onExit().join());
  }

  /// Stops a node with SIGTERM, and waits until it has ended.
  public void stop(int node) {
    process(node).destroy();
    process(node).onExit().join();
  }

  /// Sends a signal to a node, such as `STOP` and `CONT`.
  public void signal(int node, String name) throws IOException {
    String pid = Long.toString(process(node).pid());
    new ProcessBuilder("kill", "-" + name, pid).start().onExit().join();
  }

  /// A node's folder.
  public Path data(int node) {
    return folder.resolve("data").resolve("node-" + node);
  }

  /// All output of a node since its first start.
  public String log(int node) throws IOException {
    Path again = again(node);
    String more = Files.exists(again) ? Files.readString(again) : "";
    return Files.readString(folder.resolve("data").resolve("node-" + node + ".log")) + more;
  }

  /// The process of `trefoil local` itself.
  public Process local() {
    return local;
  }

  /// Kills a node, like a power cut.
  public void kill(int node) {
    kill(List.of(node));
  }

  /// Starts a node again with the command that `trefoil local` printed.
  public void restart(int node) throws IOException {
    List<String> command = new ArrayList<>();
    node(node).path("command").forEach(word -> command.add(word.asText()));
    run(node, command);
  }

  /// Starts one more node, which joins the cluster. It has the same seeds as the others.
  ///
  /// @return its number
  public int join() throws IOException {
    int number = told.path("nodes").size() + 1;
    ObjectNode next = node(1).deepCopy();
    next.put("name", "node-" + number);
    next.put("http", "http://localhost:" + (port(1, "http") + number - 1));
    next.put("peer", "127.0.0.1:" + (port(1, "peer") + PEER_STEP * (number - 1)));
    next.put("redis", "redis://127.0.0.1:" + (respPort(1) + number - 1));
    ArrayNode command = next.putArray("command");
    node(1).path("command").forEach(word -> command.add(setting(word.asText(), next)));
    ((ArrayNode) told.path("nodes")).add(next);
    restart(number);
    return number;
  }

  private String setting(String word, JsonNode next) {
    String name = word.contains("=") ? word.substring(0, word.indexOf('=')) : word;
    return switch (name) {
      case "-Dtrefoil.node.name" -> name + "=" + next.path("name").asText();
      case "-Dtrefoil.node.data-dir" -> name + "=" + data(told.path("nodes").size() + 1);
      case "-Dtrefoil.peer.port" -> name + "=" + port(next, "peer");
      case "-Dquarkus.http.port" -> name + "=" + port(next, "http");
      case "-Dtrefoil.resp.port" -> name + "=" + port(next, "redis");
      case String _ -> word;
    };
  }

  private int port(int node, String address) {
    return port(node(node), address);
  }

  private static int port(JsonNode node, String address) {
    String text = node.path(address).asText();
    return Integer.parseInt(text.substring(text.lastIndexOf(':') + 1));
  }

  private void run(int node, List<String> command) throws IOException {
    Redirect log = Redirect.appendTo(again(node).toFile());
    var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log);
    builder.environment().put("JDK_JAVA_OPTIONS", QUICK_COMPILER);
    current.put(node, builder.start().toHandle());
  }

  private Path again(int node) {
    return folder.resolve("node-" + node + "-again.log");
  }

  /// The standard error of `trefoil local`.
  public String remarks() throws IOException {
    return Files.readString(folder.resolve("local.err"));
  }

  @Override
  public void close() {
    current.values().forEach(ProcessHandle::destroyForcibly);
    local.destroy();
    Awaitility.await().atMost(STOP).until(() -> !local.isAlive());
  }

  private JsonNode node(int number) {
    return told.path("nodes").path(number - 1);
  }
}
