package io.trefoil.resp.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.quarkus.arc.All;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.quarkus.vertx.http.runtime.VertxHttpBuildTimeConfig;
import io.quarkus.vertx.http.runtime.VertxHttpConfig;
import io.quarkus.vertx.http.runtime.options.HttpServerOptionsUtils;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Value;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.program.ProgramCodec;
import io.trefoil.resp.Session;
import io.trefoil.resp.SessionServices;
import io.trefoil.resp.SizeReports;
import io.trefoil.resp.channel.Sentinel;
import io.trefoil.resp.pubsub.PubSubCommands;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.observe.ClientConnections;
import io.trefoil.runtime.view.Readiness;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.impl.ContextInternal;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.impl.NetSocketInternal;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jboss.logging.Logger;

/// Listens at `trefoil.resp.port`, with the host and on the event loops of HTTP. If HTTP has a
/// certificate, this port speaks only TLS, with the same options.
@Singleton
public class RespPort {

  private static final Logger LOG = Logger.getLogger(RespPort.class);

  /// Servers of Vert.x with the same negative port share one free port. Quarkus uses -1 to -3.
  private static final int ANY_PORT = -6379;

  /// How long a stopping node waits for pipelines and transactions to end. A supervisor may kill
  /// the process after 30 s.
  private static final Duration STOP_TIME = Duration.ofSeconds(10);

  /// How long it then waits for the commands that have begun.
  private static final long CUT_OFF_SECONDS = 3;

  /// How long the sockets stay open after that. Bytes that arrive at a closed socket reset the
  /// connection, which destroys the replies on their way.
  private static final long LINGER_SECONDS = 1;

  /// A client is behind when the system takes no more, and so much waits here.
  private static final WriteBufferWaterMark BEHIND = new WriteBufferWaterMark(4 << 10, 8 << 10);

  private final SessionServices services;
  private final NodeFacade node;
  private final PortCommands table;
  private final Grouping grouping;
  private final ClientConnections gauge;
  private final VertxHttpConfig http;
  private final List<NetServer> servers = new CopyOnWriteArrayList<>();
  private final Set<RespConnection> connections = ConcurrentHashMap.newKeySet();
  private final AtomicLong ids = new AtomicLong();

  /// For how many seconds in a row the node could not serve.
  private int outageSeconds;

  /// The listening socket; null until it has accepted a connection.
  private volatile Channel listener;

  /// Null until the node stops. Ends when the sockets may be closed.
  private volatile CompletableFuture<Void> lingered;

  @Inject
  RespPort(
      SessionServices services,
      NodeFacade node,
      PortCommands table,
      ClientConnections gauge,
      VertxHttpConfig http) {
    this.services = services;
    this.node = node;
    this.table = table;
    this.grouping = new Grouping(node::survivesFailure, node::isPathBlocked);
    List.of(SizeReports.values()).forEach(SizeReports::counter);
    this.gauge = gauge;
    this.http = http;
  }

  /// The port at which it listens; empty if it is off.
  public OptionalInt port() {
    return servers.stream().mapToInt(NetServer::actualPort).findAny();
  }

  /// Runs after the settings are checked and the tokens are read.
  void start(
      @Observes @Priority(Integer.MAX_VALUE) StartupEvent event,
      Vertx vertx,
      VertxHttpBuildTimeConfig built,
      TlsConfigurationRegistry certificates,
      @All List<HttpServerOptionsCustomizer> customizers)
      throws IOException {
    OptionalInt port = services.settings().resp().port();
    if (port.isEmpty()) {
      return;
    }
    HttpServerOptions https =
        HttpServerOptionsUtils.createSslOptions(
            built, http, LaunchMode.current(), List.of(), certificates);
    var options = new NetServerOptions();
    if (https != null && services.settings().tls().cert().isPresent()) {
      customizers.forEach(each -> each.customizeHttpsServer(https));
      options =
          new NetServerOptions(https)
              .setUseAlpn(false)
              .setUseProxyProtocol(false)
              .setIdleTimeout(0);
    }
    options.setHost(http.host()).setPort(port.getAsInt() == 0 ? ANY_PORT : port.getAsInt());
    listen((VertxInternal) vertx, options.setTcpKeepAlive(true));
    vertx.setPeriodic(1_000, _ -> secondPassed());
    vertx.setPeriodic(1, 1_000, _ -> services.sentinel().secondPassed(address()));
  }

  /// Where clients reach this port.
  private Address address() {
    boolean isEverywhere = List.of("0.0.0.0", "::").contains(http.host());
    return new Address(isEverywhere ? node.host() : http.host(), port().orElseThrow());
  }

  /// This node's answer to a broadcast. A script may have published what PUBLISH would refuse, and
  /// that gets no answer.
  private Value answer(Value request) {
    List<Bytes> words = ProgramCodec.words(request);
    if (words.isEmpty()) { // A gap: messages for this node were lost.
      connections.forEach(RespConnection::messagesLost);
      return request;
    }
    if (words.equals(Sentinel.NEWS)) {
      services.sentinel().ask();
    }
    try {
      return ProgramCodec.encode(
          words.equals(Sentinel.QUESTION)
              ? services.sentinel().answer()
              : PubSubCommands.answer(services.broker(), words));
    } catch (CommandException _) {
      return ProgramCodec.encode(List.of());
    }
  }

  /// Tells the connections while the node cannot serve, and once when it can again.
  void secondPassed() {
    Readiness readiness = node.readiness();
    if (readiness.canServe() && outageSeconds == 0) {
      return;
    }
    outageSeconds = readiness.canServe() ? 0 : outageSeconds + 1;
    if (outageSeconds == RespConnection.LEAVE_SECONDS && !connections.isEmpty()) {
      LOG.warnf(
          "Connections of the Redis protocol are closed, so that their clients try another node. %s",
          readiness.reason());
    }
    connections.forEach(connection -> connection.outageLasts(outageSeconds, readiness.reason()));
  }

  void listen(VertxInternal vertx, NetServerOptions options) {
    node.answerBroadcasts(this::answer);
    try {
      for (var loop : vertx.getEventLoopGroup()) {
        ContextInternal context =
            vertx.createEventLoopContext(
                (EventLoop) loop, null, Thread.currentThread().getContextClassLoader());
        servers.add(
            context
                .succeededFuture()
                .compose(
                    _ ->
                        vertx
                            .createNetServer(options)
                            .connectHandler(socket -> serve((NetSocketInternal) socket, context))
                            .exceptionHandler(failure -> LOG.debug("A handshake failed", failure))
                            .listen())
                .toCompletionStage()
                .toCompletableFuture()
                .join());
      }
    } catch (CompletionException failure) {
      throw new ConfigurationException(
          "trefoil.resp.port (--resp-port): the node cannot listen at %s:%d: %s"
              .formatted(options.getHost(), options.getPort(), failure.getCause().getMessage()));
    }
    ClientConnections.setLightPort(options.isSsl() ? 0 : port().orElseThrow());
    LOG.infof(
        "The Redis protocol is served at %s:%d%s",
        options.getHost(), port().orElseThrow(), options.isSsl() ? ", with TLS" : "");
  }

  private void serve(NetSocketInternal socket, ContextInternal context) {
    ChannelHandlerContext last = socket.channelHandlerContext();
    Channel channel = last.channel();
    if (!channel.isActive()) {
      return;
    }
    channel
        .config()
        .setWriteBufferWaterMark(BEHIND)
        .setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    var session =
        new Session(services, ids.incrementAndGet(), socket.remoteAddress(), channel.eventLoop());
    var connection = new RespConnection(channel, context.duplicate(), session, table, grouping);
    channel.pipeline().addBefore(last.name(), "resp", connection);
    listener = channel.parent();
    connections.add(connection);
    var _ = connection.released().thenRun(() -> connections.remove(connection));
    gauge.add(1);
    channel.closeFuture().addListener(_ -> gauge.add(-1));
    if (lingered != null) {
      var _ = connection.stop();
    }
  }

  /// Runs before the node reports that it is not ready. Load balancers and clients of Sentinel then
  /// cut their connections to it, and would repeat the commands that are under way.
  void drain(@Observes @Priority(0) ShutdownDelayInitiatedEvent event) {
    if (!servers.isEmpty()) {
      services.sentinel().stopping();
      CompletableFuture<Void> ended = endConnections(STOP_TIME);
      long handover = Sentinel.handover(services.settings().resp().timeout()).toMillis();
      ended.copy().completeOnTimeout(null, handover, TimeUnit.MILLISECONDS).join();
      services.sentinel().stopped();
      ended.join();
    }
  }

  /// The node has finished its operations by now.
  void stop(@Observes ShutdownEvent event) {
    if (lingered != null && !connections.isEmpty()) {
      lingered.join();
    }
    servers.forEach(NetServer::close);
  }

  /// Accepts no more connections, and ends each as soon as it is idle, or else after a time.
  CompletableFuture<Void> endConnections(Duration time) {
    lingered = new CompletableFuture<>();
    if (listener == null) {
      servers.forEach(NetServer::close);
    } else {
      // Closing the servers would close their connections too.
      listener.close().syncUninterruptibly();
    }
    CompletableFuture<Void> finished =
        CompletableFuture.allOf(
            connections.stream().map(RespConnection::stop).toArray(CompletableFuture<?>[]::new));
    return finished
        .copy()
        .completeOnTimeout(null, time.toMillis(), TimeUnit.MILLISECONDS)
        .thenRun(() -> connections.forEach(each -> each.cutOff("The node is stopping.")))
        .thenCompose(_ -> finished.completeOnTimeout(null, CUT_OFF_SECONDS, TimeUnit.SECONDS))
        .thenRun(() -> lingered.completeOnTimeout(null, LINGER_SECONDS, TimeUnit.SECONDS));
  }
}
