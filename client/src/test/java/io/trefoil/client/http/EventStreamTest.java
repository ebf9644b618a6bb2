package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trefoil.client.Change;
import io.trefoil.client.NotDoneException;
import io.trefoil.client.RequestObserver;
import io.trefoil.client.StandIn;
import io.trefoil.client.StandIn.Reply;
import io.trefoil.client.StandIns;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilException;
import io.trefoil.client.Watch;
import io.trefoil.client.WatchListener;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class EventStreamTest extends StandIns implements WatchListener {
  private static final String BEGIN = "event:begin\ndata:{\"resumed\":false}\nid:0\n\n";
  private static final String RESUMED = "event:begin\ndata:{\"resumed\":true}\n\n";

  private final List<String> told = new CopyOnWriteArrayList<>();

  @Test
  void aWatchResumesBehindItsLastWholeEventAndTellsOfAnOutageOnce() {
    StandIn node =
        node(
            Reply.done(BEGIN + put("a") + "id:b\nevent:put\ndata:{\"ke"),
            NO_QUORUM,
            Reply.of(404, "a proxy"),
            Reply.begun(RESUMED + put("b")));
    client(node).watchPrefix("", this);
    StandIn.await(() -> told.contains("b"));
    assertEquals(List.of("begin", "a", "outage quorum-unavailable", "recovery", "b"), told);
    assertEquals(Arrays.asList(null, "a", "a", "a"), node.headers("Last-Event-ID"));
  }

  @Test
  void anOutageIsToldAlthoughTheStreamStaysOpen() {
    StandIn node = node(Reply.begun(RESUMED));
    node.probeReply = Reply.of(503, "");
    client(node).watch("k", this);
    StandIn.await(() -> told.size() == 1 && told.get(0).startsWith("outage"));
    node.probeReply = Reply.done("");
    StandIn.await(() -> told.contains("recovery"));
  }

  @Test
  void aWatchLeavesAFrozenNode() {
    StandIn frozen = node(Reply.begun(BEGIN));
    frozen.probeReply = Reply.NEVER;
    follow(Duration.ofDays(1), frozen, node(Reply.begun(put("a"))));
  }

  @Test
  void aStreamThatDoesNotBeginOrFallsSilentIsOpenedAgain() {
    follow(Duration.ofMillis(300), node(Reply.NEVER, Reply.begun(BEGIN), Reply.begun(put("a"))));
  }

  @Test
  void aRefusalIsThrownAtTheBeginningAndToldLater() {
    Reply forbidden = Reply.problem(403, "forbidden", "none");
    assertThrows(NotDoneException.class, () -> client(node(forbidden)).watch("k", this));
    Watch watch = client(node(Reply.done(BEGIN), forbidden)).watch("k", this);
    assertThrows(NotDoneException.class, watch::await);
    StandIn.await(() -> told.equals(List.of("begin", "error forbidden!")));
  }

  @Test
  void aListenerMayUseTheClientAndCloseItsWatch() throws InterruptedException {
    Trefoil store = client(node(Reply.begun(BEGIN + put("a") + put("b")), Reply.done("read")));
    var watch = new CompletableFuture<Watch>();
    watch.complete(
        store.watchPrefix(
            "",
            change -> {
              told.add(store.get(change.key()).orElseThrow().text());
              watch.join().close();
            }));
    watch.join().await();
    assertEquals(List.of("read"), told);
  }

  @Test
  void closingTheClientEndsItsWatchesWithoutAnError() throws InterruptedException {
    Trefoil store = client(node(Reply.begun(BEGIN)));
    Watch watch = store.watch("k", this);
    // A closed watch calls no listener, and onBegin may still be on its way.
    while (told.isEmpty()) {
      Thread.onSpinWait();
    }
    store.close();
    watch.await();
    assertEquals(List.of("begin"), told);
  }

  /** Fails unless a put arrives. */
  private static void follow(Duration silence, StandIn... servers) {
    List<URI> endpoints = Stream.of(servers).map(each -> URI.create(each.toString())).toList();
    Nodes nodes =
        new Nodes(
            endpoints,
            new Credentials(List.of(), Optional.empty(), Optional.empty()),
            Optional.empty(),
            InstantSource.system(),
            new RetryBudget(System::nanoTime),
            RequestObserver.NONE,
            false,
            ClusterBinding.movable());
    var stream = new EventStream(nodes, "/", (name, data) -> !name.equals("put"), silence);
    try {
      assertEquals(
          Optional.empty(),
          Assertions.assertTimeoutPreemptively(StandIn.LONG, () -> stream.follow(silence)));
    } finally {
      nodes.close();
    }
  }

  private static String put(String key) {
    return "event:put\ndata:{\"key\":\"" + key + "\"}\nid:" + key + "\n\n";
  }

  @Override
  public void onChange(Change change) {
    told.add(change.key());
  }

  @Override
  public void onBegin() {
    told.add("begin");
  }

  @Override
  public void onOutage(TrefoilException cause) {
    told.add("outage " + cause.problem().name());
  }

  @Override
  public void onRecovery() {
    told.add("recovery");
  }

  @Override
  public void onError(Throwable cause) {
    told.add("error " + cause.getMessage());
  }
}
