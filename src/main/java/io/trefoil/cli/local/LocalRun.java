package io.trefoil.cli.local;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.Table;
import io.trefoil.files.FileErrors;
import io.trefoil.files.OwnerOnly;
import io.trefoil.runtime.settings.ProgramName;
import io.trefoil.runtime.settings.Replication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Runs a cluster on this machine from start to end, and prints messages for the user.
final class LocalRun {

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  private final Console console;
  private final boolean json;
  private final Path defaultLink;

  /// @param defaultLink as [ClusterFile#defaultLink]
  LocalRun(Console console, boolean json, Path defaultLink) {
    this.console = console;
    this.json = json;
    this.defaultLink = defaultLink;
  }

  /// Starts the nodes and prints a message when they are ready. Returns when this process is
  /// stopped.
  ///
  /// @param fresh whether to delete the data of earlier runs
  /// @param timeout how long to wait for nodes that make no progress
  /// @throws CommandFailedException if the cluster cannot start; then no node is running
  void run(LocalPlan wanted, NodeCommandLine program, boolean fresh, Duration timeout)
      throws IOException, InterruptedException {
    PortCheck.check(wanted);
    try (LocalFolder folder = LocalFolder.lock(wanted.folder(), fresh);
        RespPorts respPorts = RespPorts.claim(wanted);
        LocalCluster cluster = new LocalCluster(STOP_TIMEOUT)) {
      LocalPlan plan = wanted.withRespPort(respPorts.first());
      if (plan.respPort() != wanted.respPort()) {
        console.message(
            "the Redis ports begin at %d, because those from %d on are not all free"
                .formatted(plan.respPort(), wanted.respPort()));
      }
      noteEarlierReplication(plan);
      Thread onSignal = new Thread(() -> stop(cluster));
      Runtime.getRuntime().addShutdownHook(onSignal);
      try {
        start(cluster, encrypted(plan, folder), program, timeout);
        serveControlPort(cluster, plan, timeout);
      } finally {
        removeHook(onSignal);
      }
    }
  }

  private void noteEarlierReplication(LocalPlan plan) {
    String replicas = plan.settings().get(Replication.KEY);
    if (replicas != null && Files.exists(plan.nodes().getFirst().data())) {
      console.message(
          "the cluster of the earlier run keeps its number of replicas; if that is another one,"
              + " run 'trefoil replication "
              + replicas
              + "'");
    }
  }

  private void serveControlPort(LocalCluster cluster, LocalPlan plan, Duration timeout)
      throws IOException, InterruptedException {
    becomeDefault(plan);
    cluster.watch((child, code) -> printEnded(child, code, plan));
    ControlPort.Handler handler =
        (action, node) ->
            switch (action) {
              case KILL -> cluster.kill(node);
              case START -> cluster.startAgain(node, timeout);
            };
    try (var port = new ControlPort(handler);
        var _ = port.file(plan).publish(plan.folder())) {
      printReady(cluster, plan);
      cluster.awaitClosed();
    }
  }

  /// A running cluster stays the default, unless this one has the port that all examples use.
  private void becomeDefault(LocalPlan plan) {
    if (plan.httpPort() != LocalPlan.DEFAULT_HTTP_PORT
        && ClusterFile.read(defaultLink).isPresent()) {
      return;
    }
    try {
      Files.createDirectories(defaultLink.getParent(), OwnerOnly.FOLDER);
      Files.deleteIfExists(defaultLink);
      Files.createSymbolicLink(defaultLink, plan.folder());
    } catch (IOException e) {
      console.message("other commands need --data or --endpoint: " + FileErrors.message(e));
    }
  }

  /// A command as the user types it.
  private String commandLine(String verb, LocalNode node, LocalPlan plan) {
    String line = ProgramName.in("trefoil local ") + verb + " " + node.name();
    return isDefault(plan)
        ? line
        : line + " " + NodeCommandLine.shellText(List.of("--data", plan.folder().toString()));
  }

  private boolean isDefault(LocalPlan plan) {
    try {
      return Files.isSameFile(defaultLink, plan.folder());
    } catch (IOException _) {
      return false;
    }
  }

  /// The nodes have a key of their own, unless the environment has one for them.
  private static LocalPlan encrypted(LocalPlan plan, LocalFolder folder) throws IOException {
    boolean hasKeys =
        System.getenv("TREFOIL_PEER_KEYS") != null
            || System.getenv("TREFOIL_PEER_KEYS_FILE") != null;
    return hasKeys ? plan : plan.withKeys(folder.peerKeys());
  }

  private void stop(LocalCluster cluster) {
    console.message("stopping the nodes");
    cluster.close();
  }

  private static void removeHook(Thread onSignal) {
    try {
      Runtime.getRuntime().removeShutdownHook(onSignal);
    } catch (IllegalStateException _) {
      // The process is being stopped, and the hook is already running.
    }
  }

  private void start(
      LocalCluster cluster, LocalPlan plan, NodeCommandLine program, Duration timeout)
      throws IOException, InterruptedException {
    try (Progress progress = Progress.of(console, "Nodes ready", plan.size())) {
      cluster.start(plan, program);
      cluster.awaitReady(timeout, progress::stepTo);
    }
  }

  private void printReady(LocalCluster cluster, LocalPlan plan) {
    if (json) {
      console.json(json(cluster, plan));
      return;
    }
    Table table = new Table(List.of("NODE", "HTTP", "PEER", "REDIS", "PID", "LOG"));
    for (ChildProcess childProcess : cluster.children()) {
      LocalNode node = childProcess.node();
      String pid = Long.toString(childProcess.pid());
      table.row(
          List.of(
              node.name(),
              node.http(),
              node.peer(),
              Integer.toString(node.respPort()),
              pid,
              node.log().toString()));
    }
    table.lines().forEach(console::print);
    hints(plan).forEach(console::print);
  }

  private List<String> hints(LocalPlan plan) {
    String first = plan.nodes().getFirst().http();
    String last = plan.nodes().getLast().http();
    LocalNode node = plan.nodes().getFirst();
    LocalNode victim = plan.nodes().getLast(); // not the node that serves the console

    return List.of(
        "",
        "data     " + plan.folder() + "  (kept; --fresh deletes it)",
        "console  " + first + "/console/",
        "API      " + first + "/q/swagger-ui",
        "try      curl -X PUT -H 'Content-Type: text/plain' -d hello " + first + "/v1/kv/greeting",
        "         curl " + last + "/v1/kv/greeting",
        ProgramName.in("         trefoil get greeting")
            + (isDefault(plan) ? "" : " -e " + plan.endpoints()),
        "         redis-cli -p " + node.respPort() + " get greeting",
        "crash    " + commandLine("kill", victim, plan),
        "         " + commandLine("start", victim, plan),
        "stop     Ctrl-C");
  }

  private void printEnded(ChildProcess childProcess, int code, LocalPlan plan) {
    console.message(
        childProcess.node().name()
            + " (process "
            + childProcess.pid()
            + ") ended with exit code "
            + code
            + ". Its log is "
            + childProcess.node().log()
            + ". To start it again, run this in another terminal:\n  "
            + commandLine("start", childProcess.node(), plan));
  }

  private static ObjectNode json(LocalCluster cluster, LocalPlan plan) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("data", plan.folder().toString());
    ArrayNode nodes = json.putArray("nodes");
    for (ChildProcess childProcess : cluster.children()) {
      ObjectNode node =
          nodes
              .addObject()
              .put("name", childProcess.node().name())
              .put("http", childProcess.node().http())
              .put("peer", childProcess.node().peer())
              .put("redis", childProcess.node().redis())
              .put("pid", childProcess.pid())
              .put("log", childProcess.node().log().toString());
      childProcess.command().forEach(node.putArray("command")::add);
    }
    return json;
  }
}
