package io.trefoil.runtime.observe;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.vertx.VertxOptionsCustomizer;
import io.quarkus.vertx.http.runtime.ExtendedQuarkusVertxHttpMetrics;
import io.quarkus.vertx.http.runtime.VertxHttpConfig;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.metrics.MetricsOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.spi.metrics.HttpServerMetrics;
import io.vertx.core.spi.metrics.VertxMetrics;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.concurrent.atomic.AtomicInteger;

/// Counts the open connections of clients, also those on which no request has come. Vert.x could
/// measure more, but that costs time in each request.
@Singleton
public class ClientConnections implements VertxOptionsCustomizer {

  /// Static, because its reader is made by Netty.
  private static volatile int lightPort;

  private final AtomicInteger open = new AtomicInteger();
  private final AtomicInteger limit = new AtomicInteger();

  /// The method is deprecated: Vert.x takes the factory in another way now. But Quarkus creates
  /// Vert.x from these options alone.
  @Override
  @SuppressWarnings("deprecation")
  public void accept(VertxOptions options) {
    options.setMetricsOptions(
        new MetricsOptions().setEnabled(true).setFactory(_ -> new ServersOnly(open)));
  }

  /// Counts connections of another protocol than HTTP: 1 for a new one, -1 for a closed one.
  public void add(int change) {
    open.addAndGet(change);
  }

  /// Registers the port that speaks neither HTTP nor TLS: the Redis port without TLS. Its
  /// connections take little memory, so more of them are allowed.
  public static void setLightPort(int port) {
    lightPort = port;
  }

  /// Whether this is the port of [#setLightPort].
  public static boolean isLight(int port) {
    return port == lightPort;
  }

  void register(@Observes StartupEvent event, MeterRegistry meters, VertxHttpConfig http) {
    Gauge.builder("trefoil.connections", open, AtomicInteger::get)
        .description("Open connections of clients")
        .register(meters);
    limit.set(http.limits().maxConnections().orElse(0));
    Gauge.builder("trefoil.connections.limit", limit, AtomicInteger::get)
        .description("Open connections of clients that this node allows")
        .register(meters);
  }

  /// Measures servers only. Quarkus also expects a tracker of the connections that it counts
  /// against the limit; this one does nothing.
  private record ServersOnly(AtomicInteger open)
      implements VertxMetrics, ExtendedQuarkusVertxHttpMetrics {

    @Override
    public ConnectionTracker getHttpConnectionTracker() {
      return NOOP_CONNECTION_TRACKER;
    }

    @Override
    public HttpServerMetrics<?, ?, ?> createHttpServerMetrics(
        HttpServerOptions options, SocketAddress address) {
      return new Connections(open);
    }
  }

  private record Connections(AtomicInteger open) implements HttpServerMetrics<Void, Void, Void> {

    @Override
    public Void connected(SocketAddress remoteAddress, String remoteName) {
      open.incrementAndGet();
      return null;
    }

    @Override
    public void disconnected(Void socket, SocketAddress remoteAddress) {
      open.decrementAndGet();
    }
  }
}
