package io.trefoil.service;

import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.resp.SessionServices;
import io.trefoil.resp.channel.Broker;
import io.trefoil.resp.channel.Sentinel;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.NodeStatus;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import org.eclipse.microprofile.config.ConfigProvider;

/// The services of a node, without Quarkus.
public final class TestServices {

  private TestServices() {}

  /// A client on this machine.
  static final Caller.Origin ORIGIN =
      new Caller.Origin(SocketAddress.inetSocketAddress(1, "127.0.0.1"), () -> "a test");

  /// The default settings, with some changed.
  public static TrefoilSettings settings(Map<String, String> changed) {
    return new SmallRyeConfigBuilder()
        .addDefaultInterceptors()
        .withSources(new PropertiesConfigSource(changed, "test", 500))
        .withConverter(Duration.class, 200, new DurationConverter())
        .withMapping(TrefoilSettings.class)
        .build()
        .getConfigMapping(TrefoilSettings.class);
  }

  /// Those of a node with 256 MiB of heap, and without an identity provider.
  public static SessionServices of(Vertx vertx, NodeFacade node, TrefoilSettings settings) {
    var memory = ClientMemory.of(MemoryPool.within(256 << 20));
    var log = new AccessLog();
    var tokens =
        new Authenticator(
            settings, log, new IdentityProvider(null, settings, ConfigProvider.getConfig()));
    tokens.start(null, vertx, new NodeStatus());
    var broker = new Broker(memory);
    return new SessionServices(
        new KeyService(node, vertx, memory, settings),
        memory,
        new Computations(vertx, memory),
        settings,
        tokens,
        null,
        log,
        new BulkAnnouncements(node, log, vertx),
        node,
        broker,
        new Sentinel(node, broker));
  }
}
