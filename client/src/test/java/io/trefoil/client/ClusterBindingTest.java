package io.trefoil.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import io.trefoil.client.StandIn.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** In these tests, the value of every key is the id of the cluster that has answered. */
class ClusterBindingTest extends StandIns {

  /** An address that can pass from one cluster to another. */
  private final class Address implements Reply {
    final StandIn server = node(this);
    final List<String> writes = new CopyOnWriteArrayList<>();
    final List<HttpExchange> watches = new CopyOnWriteArrayList<>();
    volatile Runnable duringWrite = () -> {};
    private volatile List<String> cluster;

    Address(String id, String replaces) {
      cluster = List.of(id, replaces, "");
      server.probeReply = this;
    }

    /** Open watches stay with the earlier cluster, as they do when a DNS name moves. */
    void passTo(String id, String replaces) {
      passTo(id, replaces, "");
    }

    void passTo(String id, String replaces, String descent) {
      cluster = List.of(id, replaces, descent);
    }

    @Override
    public void to(HttpExchange exchange) throws IOException, InterruptedException {
      List<String> now = cluster;
      String id = now.get(0);
      String wanted = exchange.getRequestHeaders().getFirst("Trefoil-Cluster");
      boolean isWrong = wanted != null && !wanted.equals(id);
      Reply reply = isWrong ? Reply.problem(421, "wrong-cluster", "none") : serve(exchange, id);
      if (isWrong || exchange.getRequestMethod().equals("OPTIONS")) {
        reply = reply.with("Trefoil-Cluster", id).with("Trefoil-Replaces", now.get(1));
        reply = reply.with("Trefoil-Descent", now.get(2));
      }
      reply.with("Trefoil-Epoch", "1").to(exchange);
    }

    private Reply serve(HttpExchange exchange, String id) {
      String path = exchange.getRequestURI().getPath();
      if (exchange.getRequestMethod().equals("PUT")) {
        writes.add(id);
        duringWrite.run();
        return cluster.get(0).equals(id)
            ? Reply.done("").with("ETag", "\"1\"").with("Trefoil-Fencing-Token", "1")
            : Reply.BROKEN;
      }
      if (path.equals("/v1/watch")) {
        watches.add(exchange);
        return Reply.begun("event: begin\nid: " + id + "\ndata: {\"resumed\":false}\n\n");
      }
      if (path.equals("/v1/kv") && exchange.getRequestURI().getQuery().contains("locks")) {
        return Reply.done("{\"keys\":[]}");
      }
      if (path.equals("/v1/kv")) {
        return Reply.done(
            "{\"keys\":[{\"key\":\"k\",\"version\":\"1\",\"value\":\"" + id + "\"}]}");
      }
      return path.contains("locks")
          ? Reply.problem(404, "not-found", "refused")
          : Reply.done(id).with("ETag", "\"1\"");
    }

    @Override
    public String toString() {
      return server.toString();
    }
  }

  private final Address first = new Address("A", "");
  private final Address second = new Address("A", "");

  @Test
  void aStrangerAtAGivenAddressGetsNoCall() {
    Trefoil store = open(builder(first, second).bulk());
    store.put("k", "v");

    first.passTo("X", "");
    for (int i = 0; i < 4; i++) {
      store.put("k", "v");
      assertEquals("A", read(store));
    }

    assertFalse(first.writes.contains("X"));
  }

  @Test
  void theFirstRequestNamesTheClusterAlthoughOtherAddressesAreDeadOrFrozen() {
    second.server.isFrozen = true;

    assertEquals("A", read(client(first, second, DEAD)));

    assertEquals("A", first.server.headers("Trefoil-Cluster").get(0));
  }

  @Test
  void aNewClientRefusesAddressesOfDifferentClusters() {
    second.passTo("X", "");
    String expected = "different clusters: %s is in A, %s is in X".formatted(first, second);

    // On a stalled machine, one answer may come too late for a client.
    StandIn.await(() -> read(client(first, second)).contains(expected));
  }

  @Test
  void aNodeThatNamesNoIdIsNoMismatch() {
    assertEquals("old", read(client(node(Reply.done("old")), first)));
  }

  @Test
  void ifOnlyStrangersAnswerTheErrorNamesBothIdsAndWhatToDo() {
    Trefoil store = withoutRetries(DEAD, first);
    read(store);
    first.passTo("X", "Y");

    String error = read(store);

    assertTrue(error.contains("is in cluster X, but this client belongs to cluster A"), error);
    assertTrue(
        error.contains("restart the application, or run 'trefoil open --replaces A'"), error);
  }

  @Test
  void aLiveMapKeepsItsContentUntilTheRestoredClusterIsOpened() {
    LiveMap<String> map = client(first).liveMap("", String.class);

    first.passTo("B", "");
    first.watches.forEach(HttpExchange::close);
    StandIn.await(() -> !map.isCurrent());
    assertEquals(Map.of("k", "A"), map);

    first.passTo("B", "A");
    StandIn.await(map::isCurrent);
    assertEquals(Map.of("k", "B"), map);
    HttpExchange last = first.watches.get(first.watches.size() - 1);
    assertNull(last.getRequestHeaders().getFirst("Last-Event-ID"));
  }

  @Test
  void aLiveMapMovesWithTheCallsWhileTheOldClusterStillRuns() {
    Trefoil store = withoutRetries(first);
    LiveMap<String> map = store.liveMap("", String.class);

    first.passTo("B", "A");

    assertEquals("B", read(store));
    assertTrue(!map.isCurrent() || "B".equals(map.get("k")));
    StandIn.await(() -> "B".equals(map.get("k")));
  }

  @Test
  void aClientThatOnlyWatchesFindsTheSuccessorAtAnotherAddress() {
    LiveMap<String> map = open(builder(first, second).routing(false)).liveMap("", String.class);

    second.passTo("B", "A");

    StandIn.await(() -> "B".equals(map.get("k")));
  }

  @Test
  void aWriteInDoubtIsNotRepeatedAtTheSuccessor() {
    Trefoil store = client(first);
    first.duringWrite = () -> first.passTo("B", "A");

    assertThrows(UnknownOutcomeException.class, () -> store.put("k", "v"));

    assertEquals(List.of("A"), first.writes);
    assertEquals("B", read(store));
  }

  @Test
  void aHeldLockIsLostByAMove() throws Exception {
    Trefoil store = client(first);
    HeldLock held = store.lock("locks/a").ttl(Duration.ofHours(1)).acquire();

    first.passTo("B", "A");
    read(store);

    assertFalse(held.isHeld());
    String cause = held.lost().get(StandIn.LONG.toSeconds(), TimeUnit.SECONDS);
    assertTrue(cause.contains("another cluster has replaced"), cause);
  }

  @Test
  void afterASecondLossTheClientFollowsAndNeverReturns() {
    Trefoil fromA = withoutRetries(first);
    read(fromA);
    first.passTo("B", "A");
    Trefoil fromB = withoutRetries(first);
    assertEquals(List.of("B", "B"), List.of(read(fromA), read(fromB)));

    first.passTo("C", "A");
    StandIn.await(() -> read(fromA).equals("C") && read(fromB).equals("C"));

    first.passTo("B", "C");
    assertTrue(read(fromA).contains("belongs to cluster C"));
    assertTrue(read(fromB).contains("belongs to cluster C"));
  }

  @Test
  void anIdleClientFollowsOverSeveralRecoveries() {
    Trefoil store = withoutRetries(first);
    read(store);

    first.passTo("D", "C", "20270103T000000.000Z-C, B, 20270101T000000.000Z-A");

    StandIn.await(() -> read(store).equals("D"));
  }

  @Test
  void aClientFollowsToAClusterThatSharesOnlyADistantAncestor() {
    first.passTo("C", "B", "B, A");
    Trefoil store = withoutRetries(first);
    read(store);

    first.passTo("E", "D", "D, A");

    StandIn.await(() -> read(store).equals("E"));
  }

  @Test
  void anAncestorThatRunsAgainAttractsNoClient() {
    first.passTo("C", "B", "B, A");
    Trefoil store = client(first).withTimeout(Duration.ofSeconds(3));
    read(store);

    first.passTo("B", "A", "A");

    assertTrue(read(store).contains("belongs to cluster C"));
  }

  @Test
  void aSecondRestoreOfTheSameBackupAttractsNoClientWhileItsOwnClusterAnswers() {
    first.passTo("B", "A");
    second.passTo("B", "A");
    Trefoil store = client(first, second);
    read(store);

    first.passTo("C", "A");
    int before = first.server.probes.get();

    StandIn.await(
        () -> {
          assertEquals("B", read(store));
          return first.server.probes.get() > before + 5;
        });
  }

  /** The value, or the error message. */
  private static String read(Trefoil store) {
    try {
      return store.get("k").orElseThrow().text();
    } catch (NotDoneException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
