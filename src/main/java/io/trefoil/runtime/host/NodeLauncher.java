package io.trefoil.runtime.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.SmallRyeConfig;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.memory.MemoryUse;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.Reply;
import io.trefoil.redis.StructureCache;
import io.trefoil.redis.program.Program;
import io.trefoil.runtime.NodeCall;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.NodeStatus;
import io.trefoil.runtime.ReferenceCodec;
import io.trefoil.runtime.observe.AuditLog;
import io.trefoil.runtime.observe.LogQueue;
import io.trefoil.runtime.observe.OperationLog;
import io.trefoil.runtime.settings.EnvironmentCheck;
import io.trefoil.runtime.settings.HttpPort;
import io.trefoil.runtime.settings.InvalidSettingException;
import io.trefoil.runtime.settings.LocalHost;
import io.trefoil.runtime.settings.MemoryPlan;
import io.trefoil.runtime.settings.NodeConfiguration;
import io.trefoil.runtime.settings.SettingsReader;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.runtime.view.ClusterEvent;
import io.trefoil.storage.FileDescriptors;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.logging.Logger;

/// Starts this process's node, and stops it when the application stops. The settings are checked
/// before HTTP is served. The node starts afterwards, so probes are answered while its store is
/// opened. If the node fails later, the process ends with exit code 1. If its store is damaged, the
/// application ends with [#RESTART] instead.
@Singleton
public class NodeLauncher {

  /// The code with which the application ends if the process shall start again (`EX_TEMPFAIL`).
  public static final int RESTART = 75;

  private static final Logger LOG = Logger.getLogger(NodeLauncher.class);

  /// How long each step of a shutdown may take. After a failure the process is then halted.
  private static final long LAST_SECONDS = 15;

  /// How long to wait until the last answers have left the process.
  private static final long FLUSH_MILLIS = 100;

  private static final DeliveryOptions ANSWER_OPTIONS =
      ReferenceCodec.options(LAST_SECONDS * 1_000);

  private final Vertx vertx;
  private final TrefoilSettings settings;
  private final NodeStatus status;
  private final MeterRegistry meters;
  private final OpenTelemetry telemetry;
  private final MemoryPool pool;

  @GuardedBy("this")
  private final List<LogQueue> logs = new ArrayList<>();

  private NodeConfiguration configuration;

  @GuardedBy("this")
  private NodeLoop node;

  @GuardedBy("this")
  private boolean isStopping;

  /// A launcher of one node.
  @Inject
  NodeLauncher(
      Vertx vertx,
      TrefoilSettings settings,
      NodeStatus status,
      MeterRegistry meters,
      OpenTelemetry telemetry,
      MemoryPool pool) {
    this.pool = pool;
    this.telemetry = telemetry;
    this.vertx = vertx;
    this.settings = settings;
    this.status = status;
    this.meters = meters;
  }

  @Produces
  @Singleton
  static MemoryPool poolOfThisProcess(MeterRegistry meters) {
    MemoryPool pool = MemoryPool.within(Runtime.getRuntime().maxMemory());
    Gauge.builder("trefoil.pool.capacity", pool, MemoryPool::capacity)
        .description("The heap memory for all that clients can make the node hold")
        .baseUnit("bytes")
        .register(meters);
    for (MemoryUse use : MemoryUse.values()) {
      Gauge.builder("trefoil.pool.used", pool, each -> each.used(use))
          .description("What each kind of work has taken of that memory")
          .baseUnit("bytes")
          .tag("use", use.name().toLowerCase(Locale.ROOT).replace('_', '-'))
          .register(meters);
    }
    return pool;
  }

  /// Reads the settings. If one is wrong, the application stops before it listens.
  void prepare(@Observes StartupEvent event) {
    boolean isNative = vertx.isNativeTransportEnabled();
    LOG.infof("Sockets are served by %s", isNative ? "the native transport" : "NIO");
    warnOfFewDescriptors(FileDescriptors.ofThisProcess());
    try {
      EnvironmentCheck.check(System.getenv());
      SmallRyeConfig config = ConfigProvider.getConfig().unwrap(SmallRyeConfig.class);
      configuration = new SettingsReader(config, new LocalHost()).read(http(), pool);
      logMemory(configuration.memory(), MemoryPlan.wanted(config));
    } catch (InvalidSettingException wrong) {
      throw new ConfigurationException(wrong.getMessage());
    }
    StructureCache.limit(configuration.memory().collections());
    status.setName(configuration.node().name());
    Gauge.builder(
            "trefoil.unencrypted.accepted",
            configuration.keys(),
            keys -> keys.get().acceptUnencrypted() ? 1 : 0)
        .description("1 if the node takes packets of peers that are not encrypted")
        .register(meters);
    // Tests inside Quarkus run no command that could start the node.
    if (LaunchMode.current() == LaunchMode.TEST) {
      start();
    }
  }

  /// Starts the node, and returns when its sockets are bound. A shutdown waits for this. If one has
  /// begun already, nothing is started.
  ///
  /// @throws ConfigurationException with a message for the operator, if the data directory or the
  ///   port for peers cannot be used
  public synchronized void start() {
    if (isStopping) {
      return;
    }
    NodeServices services =
        new NodeServices(
            NodeFacade.ADDRESS,
            status,
            meters,
            settings.tracing().endpoint().map(_ -> telemetry.getTracer("io.trefoil")),
            Logger.getLogger(OperationLog.CATEGORY)::info,
            NodeLauncher::exit,
            NodeLauncher::restart);
    try {
      node = NodeLoop.start(vertx, new NodeVerticle(configuration, services));
    } catch (CompletionException failed) {
      status.fail("The node did not start.");
      throw startError(failed.getCause());
    }
    for (String logger : List.of("", OperationLog.CATEGORY, AuditLog.CATEGORY)) {
      logs.addAll(LogQueue.before(java.util.logging.Logger.getLogger(logger)));
    }
    if (settings.resp().port().isPresent()) {
      loadLua();
    }
  }

  /// Runs a trial script on the starting thread. The first script loads so much code that it would
  /// stall the node's event loop.
  private static void loadLua() {
    List<Bytes> words =
        Stream.of("EVAL", "return redis.call('INCR', KEYS[1])", "1", "key").map(Bytes::of).toList();
    Reply reply = Program.runAlone(words, Optional.empty());
    if (reply instanceof Reply.Failure failure) {
      LOG.warnf("A trial script failed: %s", failure.text());
    }
  }

  /// Java rounds the size of its heap a little.
  private static void logMemory(MemoryPlan actual, MemoryPlan wanted) {
    boolean isPlanned = Math.abs(actual.heap() - wanted.heap()) < wanted.heap() / 16;
    LOG.infof(
        "Memory: %s",
        isPlanned ? wanted : actual + ". Java's options set this heap, not " + MemoryPlan.KEY);
  }

  private static void warnOfFewDescriptors(FileDescriptors descriptors) {
    if (descriptors.areFew()) {
      LOG.warnf(
          "This process may open only %d files and sockets: %d are for clients. Raise the limit"
              + " (ulimit -n, LimitNOFILE).",
          descriptors.limit(), descriptors.forClients());
    }
  }

  /// Shuts the node down while clients are still served. The node reports that it is not ready and
  /// tells its peers that it stops. It serves clients during the shutdown delay, so that load
  /// balancers and clients can turn to other nodes. Then it finishes the open operations and closes
  /// its store. Only after that are connections closed.
  synchronized void drain(@Observes ShutdownDelayInitiatedEvent event) {
    isStopping = true;
    if (node == null) {
      return;
    }
    status.startDraining();
    new EventPublisher(vertx.eventBus()).publish(ClusterEvent.ofDraining());
    runStep(
        () -> {
          await(
              vertx
                  .eventBus()
                  .request(NodeFacade.ADDRESS, NodeCall.ANNOUNCE_DEPARTURE, ANSWER_OPTIONS));
          Thread.sleep(skipsDelay() ? Duration.ZERO : settings.shutdownDelay());
          await(stopNode());
          Thread.sleep(FLUSH_MILLIS);
        });
  }

  /// Whether the chart's hook has written into the file that this variable names. It does so if all
  /// pods stop, so that clients have no node to turn to.
  private static boolean skipsDelay() {
    String file = System.getenv("SKIP_SHUTDOWN_DELAY_FILE");
    return file != null && new File(file).length() > 0;
  }

  /// Stops the node, unless [#drain] did.
  synchronized void stop(@Observes ShutdownEvent event) {
    runStep(() -> await(stopNode()));
    logs.forEach(LogQueue::close);
    logs.clear();
    if (LaunchMode.current() == LaunchMode.NORMAL) {
      endSoon(status.failure().isPresent() ? 1 : 0);
    }
  }

  /// Ends the process if it has not ended by itself soon. Quarkus waits for ever for a log that is
  /// not read.
  private static void endSoon(int code) {
    Thread.ofPlatform()
        .daemon()
        .name("trefoil-exit")
        .start(
            () -> {
              try {
                TimeUnit.SECONDS.sleep(LAST_SECONDS);
                Runtime.getRuntime().halt(code);
              } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
              }
            });
  }

  private synchronized Future<Void> stopNode() {
    NodeLoop running = node;
    node = null;
    return running == null ? Future.succeededFuture() : running.stop();
  }

  private static void runStep(ShutdownStep step) {
    try {
      step.run();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (Exception failure) {
      LOG.warn("The node did not stop cleanly", failure);
    }
  }

  /// A step of the shutdown.
  private interface ShutdownStep {
    void run() throws Exception;
  }

  private static void await(Future<?> future) throws Exception {
    future.toCompletionStage().toCompletableFuture().get(LAST_SECONDS, TimeUnit.SECONDS);
  }

  /// A problem that an operator can solve is explained in one message. It has no cause attached,
  /// because Quarkus might print the cause instead. Everything else is a defect.
  private static RuntimeException startError(Throwable cause) {
    return cause instanceof IOException
        ? new ConfigurationException(cause.getMessage())
        : new IllegalStateException("The node did not start", cause);
  }

  private static void exit(String reason) {
    LOG.fatalf("The node has stopped: %s", reason);
    endSoon(1);
    Thread.ofPlatform().daemon().start(() -> Quarkus.asyncExit(1));
  }

  private static void restart() {
    LOG.warn("The node restarts to repair its store.");
    Thread.ofPlatform().daemon().start(() -> Quarkus.asyncExit(RESTART));
  }

  /// Where this process serves HTTP.
  public static HttpPort http() {
    Config config = ConfigProvider.getConfig();
    boolean hasTls =
        config
            .getOptionalValue("quarkus.http.insecure-requests", String.class)
            .filter(plain -> !plain.equalsIgnoreCase("enabled"))
            .isPresent();
    String prefix =
        LaunchMode.current() == LaunchMode.TEST ? "quarkus.http.test-" : "quarkus.http.";
    String port = prefix + (hasTls ? "ssl-port" : "port");
    return new HttpPort(
        config.getValue("quarkus.http.host", String.class),
        config.getOptionalValue(port, Integer.class).orElse(0),
        hasTls,
        config.getValue("quarkus.oidc.tenant-enabled", Boolean.class));
  }
}
