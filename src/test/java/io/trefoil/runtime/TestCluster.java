package io.trefoil.runtime;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.Tracer;
import io.smallrye.mutiny.Uni;
import io.trefoil.Ports;
import io.trefoil.WaitLimit;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Growth;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.node.NodeSettings;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.core.register.protocol.AdmissionSettings;
import io.trefoil.core.register.protocol.RegisterMemory;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.stabilization.protocol.CopyPolicy;
import io.trefoil.runtime.host.NodeServices;
import io.trefoil.runtime.host.NodeVerticle;
import io.trefoil.runtime.settings.FixedSettings;
import io.trefoil.runtime.settings.LiveSetting;
import io.trefoil.runtime.settings.MemoryPlan;
import io.trefoil.runtime.settings.NodeConfiguration;
import io.trefoil.runtime.settings.TrefoilSettings.Engine;
import io.trefoil.storage.SyncPolicy;
import io.trefoil.wire.packet.ClusterKeys;
import io.trefoil.wire.packet.PeerCipher;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.context.spi.ContextManagerProvider;

/// Several nodes in this process, on loopback, with real sockets and real disks.
public final class TestCluster implements AutoCloseable {

  // Mutiny looks for it when it is first used, and fails if two threads do that at once.
  static {
    ContextManagerProvider.instance();
  }

  private static final String HOST = "127.0.0.1";

  public final List<String> operations = new CopyOnWriteArrayList<>();

  /// The nodes that have asked to be restarted.
  public final List<String> restarts = new CopyOnWriteArrayList<>();

  public final List<String> broken = new CopyOnWriteArrayList<>();
  public final Map<String, SimpleMeterRegistry> meters = new LinkedHashMap<>();
  public final Map<String, NodeStatus> statuses = new LinkedHashMap<>();
  public final Vertx vertx = Vertx.vertx();

  private final Map<String, Address> peers = new LinkedHashMap<>();
  private final Map<String, ClusterKeys> keys = new LinkedHashMap<>();
  private final Map<String, String> deployments = new LinkedHashMap<>();
  private final Engine engine;
  private final Path folder;
  private final Map<String, String> otherNames = new LinkedHashMap<>();
  private Optional<Tracer> tracer = Optional.empty();
  private FixedSettings fixed = new FixedSettings(OptionalInt.empty(), OptionalInt.empty());

  /// A cluster whose nodes are not started yet; all of them are seeds.
  public TestCluster(Engine engine, Path folder, String... names) {
    this.engine = engine;
    this.folder = folder;
    int port = Ports.free(names.length, 1);
    for (String name : names) {
      peers.put(name, new Address(HOST, port++));
    }
  }

  /// Turns tracing on for nodes that are started from now on.
  public void traceWith(Tracer tracer) {
    this.tracer = Optional.of(tracer);
  }

  /// Sets what nodes that are started from now on want of the cluster map.
  public void fix(FixedSettings settings) {
    fixed = settings;
  }

  /// Gives a node another name in the cluster from its next start on.
  public void rename(String node, String name) {
    otherNames.put(node, name);
  }

  /// Sets a node's keys for its next start.
  void encryptWith(String name, String entries) {
    keys.put(name, ClusterKeys.parse(List.of(entries.split(","))));
  }

  /// Starts one node and waits until its sockets are bound.
  public void start(String name) {
    NodeStatus status = new NodeStatus();
    statuses.put(name, status);
    meters.put(name, new SimpleMeterRegistry());
    NodeServices services =
        new NodeServices(
            address(name),
            status,
            meters.get(name),
            tracer,
            operations::add,
            why -> broken.add(why),
            () -> restarts.add(name));
    deployments.put(name, wait(vertx.deployVerticle(new NodeVerticle(plan(name), services))));
  }

  /// Starts all nodes and waits until all are ready and know each other.
  public void startAll() {
    peers.keySet().forEach(this::start);
    peers.keySet().forEach(this::awaitReady);
  }

  /// Shuts one node down.
  public void stop(String name) {
    wait(vertx.undeploy(deployments.remove(name)));
  }

  /// Lets a node tell the others that it stops. It keeps running, as during its shutdown delay.
  ///
  /// @return whether it leaves for good
  boolean announceDeparture(String name) {
    var options = ReferenceCodec.options(WaitLimit.MAX_WAIT.toMillis());
    var call = NodeCall.ANNOUNCE_DEPARTURE;
    return wait(vertx.eventBus().<Boolean>request(address(name), call, options)).body();
  }

  public void awaitReady(String name) {
    await().atMost(WaitLimit.MAX_WAIT).until(() -> statuses.get(name).readiness().ready());
  }

  public NodeFacade facade(String name) {
    return new NodeFacade(vertx, statuses.get(name), address(name));
  }

  /// Executes an operation with the longest timeout that a client can have.
  public Outcome ask(String name, Operation operation) {
    return get(facade(name).execute(Request.of(operation).within(60_000), Source.HOST));
  }

  /// The same for a write that waits for all voters, also for one that is suspected.
  public Outcome writeToAll(String name, Operation write) {
    return get(facade(name).execute(new Request(write, Request.Ack.ALL, 0, 60_000), Source.HOST));
  }

  /// The same as [#ask], and again while it is not done: a node that has stalled may have no lease.
  public Outcome insist(String name, Operation operation) {
    return await()
        .pollDelay(Duration.ZERO)
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> ask(name, operation), outcome -> !(outcome instanceof Outcome.NotDone));
  }

  public <T> T get(Uni<T> answer) {
    return answer.await().atMost(WaitLimit.MAX_WAIT);
  }

  public Address peer(String name) {
    return peers.get(name);
  }

  NodeConfiguration plan(String name) {
    Address peer = peers.get(name);
    NodeSettings settings =
        new NodeSettings(
            "orchard",
            otherNames.getOrDefault(name, name),
            "",
            "",
            1,
            peer,
            "",
            List.copyOf(peers.values()),
            Growth.FREE,
            new Partitions(64),
            ClusterMap.DEFAULT_REPLICATION,
            32,
            ClusterVersion.NEWEST,
            false,
            AdmissionSettings.DEFAULT,
            Duration.ofMinutes(1),
            RegisterMemory.of(TestPools.large()),
            MembershipSettings.DEFAULT,
            MapPolicy.DEFAULT,
            CopyPolicy.DEFAULT,
            Duration.ofSeconds(90),
            Duration.ZERO);
    return new NodeConfiguration(
        settings,
        fixed,
        peer,
        Optional.empty(),
        LiveSetting.of(keys.getOrDefault(name, ClusterKeys.NONE)),
        PeerCipher.AES_256_GCM,
        folder.resolve(name),
        engine,
        0,
        SyncPolicy.ALWAYS,
        false,
        true,
        MemoryPlan.of(512 << 20, false, false));
  }

  @Override
  public void close() {
    List.copyOf(deployments.keySet()).forEach(this::stop);
    wait(vertx.close());
  }

  private static String address(String name) {
    return NodeFacade.ADDRESS + "." + name;
  }

  public static <T> T wait(io.vertx.core.Future<T> future) {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(WaitLimit.MAX_WAIT.toSeconds(), SECONDS)
        .join();
  }
}
