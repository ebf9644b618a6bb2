package io.trefoil.api.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.bootstrap.ChannelInitializerExtension;
import io.netty.channel.Channel;
import io.quarkus.runtime.configuration.MemorySize;
import io.trefoil.service.Budget;
import io.trefoil.service.ClientMemory;
import io.trefoil.service.ClientNetwork;
import io.vertx.core.http.HttpServerOptions;
import jakarta.enterprise.inject.spi.CDI;
import java.net.InetSocketAddress;
import org.eclipse.microprofile.config.ConfigProvider;

/// Applies [AddressLimit] and [HeadTimer] to each connection as soon as it is accepted. Vert.x and
/// Quarkus have no hook that runs so early, so Netty loads this class as an extension.
public final class ConnectionGuard extends ChannelInitializerExtension {

  /// The system property that has Netty load extensions.
  public static final String SWITCH = EXTENSIONS_SYSTEM_PROPERTY;

  /// The value of the switch.
  public static final String ON = "serviceload";

  /// Created with the first connection, because the configuration is not available yet when Netty
  /// loads this class.
  @GuardedBy("this")
  private AddressLimit addresses;

  @GuardedBy("this")
  private HttpServerOptions options;

  @GuardedBy("this")
  private Budget memory;

  private static int setting(String key, int otherwise) {
    return ConfigProvider.getConfig().getOptionalValue(key, Integer.class).orElse(otherwise);
  }

  /// The settings that Quarkus gives to Vert.x for the heads of requests.
  private static HttpServerOptions optionsForHeads() {
    var options = new HttpServerOptions();
    ConfigProvider.getConfig()
        .getOptionalValue("quarkus.http.limits.max-header-size", MemorySize.class)
        .ifPresent(size -> options.setMaxHeaderSize(Math.toIntExact(size.asLongValue())));
    return options.setMaxInitialLineLength(
        setting("quarkus.http.limits.max-initial-line-length", options.getMaxInitialLineLength()));
  }

  private static String networkOf(Channel channel) {
    return channel.remoteAddress() instanceof InetSocketAddress remote
        ? ClientNetwork.of(remote.getAddress())
        : "";
  }

  @Override
  public synchronized void postInitializeServerChildChannel(Channel channel) {
    if (addresses == null) {
      int all = setting("quarkus.http.limits.max-connections", Integer.MAX_VALUE);
      memory = CDI.current().select(ClientMemory.class).get().connections();
      addresses =
          new AddressLimit(
              all, memory, setting("trefoil.peer.port", 0), setting("trefoil.health-port", 0));
      options = optionsForHeads();
    }
    addresses.count(channel);
    channel
        .pipeline()
        .addFirst(new HeadTimer(options, memory.open(networkOf(channel)), System::nanoTime));
  }
}
