package io.trefoil.api.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import io.trefoil.WaitLimit;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.ReferenceCodec;
import io.trefoil.runtime.view.ClusterEvent;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import jakarta.ws.rs.sse.OutboundSseEvent;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jboss.resteasy.reactive.server.jaxrs.SseImpl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EventFeedTest {

  private final Vertx vertx = Vertx.vertx();
  private final Context loop = vertx.getOrCreateContext();
  private final AssertSubscriber<OutboundSseEvent> reader = AssertSubscriber.create();

  /// The first comment takes one place, so 1,001 events find none.
  @BeforeEach
  void overflow() {
    ReferenceCodec.register(vertx.eventBus());
    onLoop(() -> new EventFeed("oak", SseImpl.INSTANCE).open(vertx).subscribe(reader));
    publish("early", EventFeed.CAPACITY + 1_000);
  }

  @AfterEach
  void close() {
    vertx.close();
  }

  @Test
  void aReaderThatNeverReadsHoldsOnlyTheCapacityAndTheLastEvent() {
    List<OutboundSseEvent> rest = beyondCapacity();

    assertEquals(
        List.of("lost", "draining"), rest.stream().map(OutboundSseEvent::getName).toList());
    assertEquals(1_001, new JsonObject((String) rest.getFirst().getData()).getInteger("events"));
  }

  @Test
  void aGapIsToldBeforeWhatComesAfterIt() {
    reader.request(3);
    publish("late", 2);

    assertEquals(
        List.of("lost", "late", "late", "draining"),
        beyondCapacity().stream().map(OutboundSseEvent::getName).toList());
  }

  private List<OutboundSseEvent> beyondCapacity() {
    publish("draining", 1);
    reader.request(Long.MAX_VALUE).awaitCompletion(WaitLimit.MAX_WAIT);
    return reader.getItems().stream().skip(EventFeed.CAPACITY).toList();
  }

  /// Returns when the feed has had the events.
  private void publish(String kind, int times) {
    var event = new ClusterEvent(kind, Map.of());
    for (int i = 0; i < times; i++) {
      vertx.eventBus().publish(NodeFacade.CLUSTER_EVENTS, event, ReferenceCodec.options(1));
    }
    onLoop(() -> {});
  }

  private void onLoop(Runnable work) {
    CompletableFuture.runAsync(work, task -> loop.runOnContext(_ -> task.run())).join();
  }
}
