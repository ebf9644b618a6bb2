package io.trefoil.cli.serve;

import io.quarkus.arc.Unremovable;
import io.quarkus.runtime.QuarkusApplication;
import io.trefoil.cli.backup.BackupCommand;
import io.trefoil.cli.bench.BenchPlan;
import io.trefoil.cli.bench.BenchPlan.Load;
import io.trefoil.cli.bench.BenchRun;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilException;
import io.trefoil.client.Value;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.Transport;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.host.NodeLauncher;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import picocli.CommandLine;

/// Uses a cluster while the build records the AOT cache. It calls each part of the HTTP API once,
/// runs a benchmark, makes a backup, and restarts a node under load. The cache also keeps profiles
/// of the methods, so that a later start compiles the frequent ones early. Only what happens here
/// has a profile: therefore there are three nodes, which answer and repair each other.
@Singleton
@Unremovable
public class AotTrainingApplication implements QuarkusApplication {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /// How long a request is repeated. The build must not fail because its machine is busy.
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(1);

  /// With less time, some methods have no profile. With more time, the build takes longer.
  private static final Duration BENCHMARK_TIME = Duration.ofSeconds(8);

  private static final Duration RESTART_TIME = Duration.ofSeconds(4);

  /// The nodes of the cluster, this process's own among them.
  static final int NODES = 3;

  private static final int CLIENTS = 16;
  private static final int KEYS = 10_000;
  private static final int VALUE_BYTES = 100;

  private static final String KEY = "training";

  /// These are not of the API, so [Trefoil] would not take their answers for those of a node.
  private static final List<HttpCall> PAGES =
      List.of(HttpCall.get("/q/health"), HttpCall.get("/q/metrics"));

  private final NodeLauncher launcher;
  private final NodeFacade node;
  private final TrefoilSettings settings;
  private final Vertx vertx;

  /// An application that uses this process's node.
  @Inject
  AotTrainingApplication(
      NodeLauncher launcher, NodeFacade node, TrefoilSettings settings, Vertx vertx) {
    this.launcher = launcher;
    this.node = node;
    this.settings = settings;
    this.vertx = vertx;
  }

  /// Sends the requests.
  ///
  /// @param arguments the URL of the node
  @Override
  public int run(String... arguments) throws InterruptedException {
    launcher.start();
    List<TrainingPeer> peers =
        IntStream.range(1, NODES).mapToObj(i -> new TrainingPeer(settings, i, vertx)).toList();
    peers.forEach(TrainingPeer::start);
    new ReadinessReporter(node, Console.ofThisProcess(), false).awaitReady();
    List<URI> endpoints = List.of(URI.create(arguments[0]));
    try (Trefoil client = Trefoil.builder().endpoints(endpoints).timeout(RETRY_TIMEOUT).build()) {
      client.put(KEY, "once");
      client.update(KEY, _ -> Value.of("again"));
      client.delete(KEY);
      client
          .unwrap(Transport.class)
          .send(HttpCall.get("/v1/cluster").expecting("members"))
          .orElseThrow(TrefoilException::of);
      client
          .unwrap(Transport.class)
          .send(HttpCall.get("/v1/cluster/keys/" + KEY))
          .orElseThrow(TrefoilException::of);
      PAGES.forEach(page -> client.unwrap(Transport.class).send(endpoints.getFirst(), page));
    }
    use(endpoints, BENCHMARK_TIME);
    backUp(endpoints.getFirst());
    peers.getFirst().stop();
    peers.getFirst().start();
    use(endpoints, RESTART_TIME);
    peers.forEach(TrainingPeer::stop);
    return ExitCode.OK.code();
  }

  /// If this fails, the cache only lacks some profiles.
  private void backUp(URI endpoint) {
    var backup = new BackupCommand();
    backup.connect(Console.ofThisProcess());
    String folder = settings.node().dataDir().resolveSibling("backups").toString();
    new CommandLine(backup).execute(folder, "-e", endpoint.toString());
  }

  private static void use(List<URI> endpoints, Duration time) {
    Load load = new Load.Closed(CLIENTS, Duration.ZERO, time);
    BenchRun.of(
        new BenchPlan(
            endpoints, List.of(), Optional.empty(), TIMEOUT, 50, KEYS, VALUE_BYTES, load));
  }
}
