package io.trefoil.api.events;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.subscription.MultiEmitter;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.view.ClusterEvent;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// The events for one reader. If too many wait for it, new ones are dropped, and the event `lost`
/// tells their number. A comment at the start and every ten seconds shows that the connection is
/// alive.
final class EventFeed {

  /// How many events wait for a slow reader; about 200 bytes each.
  static final int CAPACITY = 256;

  private static final long HEARTBEAT_MILLIS = 10_000;

  private final String node;
  private final Sse sse;
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicLong lost = new AtomicLong();

  /// @param node the name of this node
  EventFeed(String node, Sse sse) {
    this.node = node;
    this.sse = sse;
  }

  /// All new events, until the last one.
  Multi<OutboundSseEvent> open(Vertx vertx) {
    return Multi.createFrom()
        .<OutboundSseEvent>emitter(
            reader -> {
              MessageConsumer<ClusterEvent> events =
                  vertx.eventBus().localConsumer(NodeFacade.CLUSTER_EVENTS);
              events.handler(message -> offer(message.body(), reader));
              long timer = vertx.setPeriodic(HEARTBEAT_MILLIS, _ -> sendHeartbeat(reader));
              reader.onTermination(
                  () -> {
                    events.unregister();
                    vertx.cancelTimer(timer);
                  });
              sendHeartbeat(reader);
            })
        .invoke(waiting::decrementAndGet);
  }

  private void offer(ClusterEvent event, MultiEmitter<? super OutboundSseEvent> reader) {
    if (waiting.get() >= CAPACITY && !event.isLast()) {
      lost.incrementAndGet();
      return;
    }
    send(event(event.kind(), event.fields()), reader);
    if (event.isLast()) {
      reader.complete();
    }
  }

  private void sendHeartbeat(MultiEmitter<? super OutboundSseEvent> reader) {
    if (waiting.get() == 0) {
      send(sse.newEventBuilder().comment("alive").build(), reader);
    }
  }

  private void send(OutboundSseEvent next, MultiEmitter<? super OutboundSseEvent> reader) {
    if (lost.get() > 0) {
      send(event("lost", Map.of("events", lost.getAndSet(0))), reader);
    }
    waiting.incrementAndGet();
    reader.emit(next);
  }

  private OutboundSseEvent event(String kind, Map<String, Object> fields) {
    JsonObject json =
        new JsonObject()
            .put("at", Instant.now().truncatedTo(ChronoUnit.MILLIS).toString())
            .put("node", node);
    fields.forEach(json::put);
    return sse.newEventBuilder().name(kind).data(json.encode()).build();
  }
}
