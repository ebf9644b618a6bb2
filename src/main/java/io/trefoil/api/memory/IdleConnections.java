package io.trefoil.api.memory;

import io.netty.channel.Channel;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Closes the idle HTTP/1 connections of a draining node, while it still serves.
///
/// A busy connection ends with its next answer. An idle one would stay in its client's pool, and
/// could bring a request when the node has stopped, although the load balancer has long turned
/// away.
@Singleton
final class IdleConnections {
  /// Static, because Netty makes the handlers that fill it.
  private static final Set<Channel> OPEN = ConcurrentHashMap.newKeySet();

  /// Follows a connection that has brought its first request.
  static void add(Channel channel) {
    OPEN.add(channel);
    channel.closeFuture().addListener(_ -> OPEN.remove(channel));
  }

  /// Runs before the observer that waits for the delay.
  void drain(
      @Observes @Priority(1) ShutdownDelayInitiatedEvent event,
      Vertx vertx,
      TrefoilSettings settings) {
    vertx.setTimer(
        1 + settings.shutdownDelay().toMillis() * 3 / 4,
        _ ->
            OPEN.forEach(
                channel -> channel.eventLoop().execute(() -> HeadTimer.closeIfIdle(channel))));
  }
}
