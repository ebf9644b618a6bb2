package io.trefoil.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.client.StandIn.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an application meets at its start: its settings, an outage, and tokens being replaced. */
@Timeout(50) // Below the timeout of the clients, so that "at once" is checked.
class StartTest extends StandIns {
  private static final Reply REJECTED = Reply.problem(401, "unauthenticated", "none");
  private static final String BEGIN = "event:begin\ndata:{\"resumed\":false}\nid:0\n\n";
  private static final WatchListener IGNORE = change -> {};

  @Test
  void aCallAndAWatchGoOnToANodeThatAcceptsTheToken() {
    StandIn behind = node(REJECTED);
    assertEquals("v", client(behind, node(Reply.done("v"))).get("k").orElseThrow().text());
    client(behind, behind, node(Reply.done(""))).put("k", "v");
    client(behind, node(Reply.begun(BEGIN))).watch("k", IGNORE).close();
  }

  @Test
  void aCallIsRepeatedWhileANodeThatAcceptsTheTokenLacksAQuorum() {
    Trefoil store = client(node(REJECTED), node(NO_QUORUM, NO_QUORUM, Reply.done("v")));
    assertEquals("v", store.get("k").orElseThrow().text());
  }

  /** More calls than the budget of retries has tokens. */
  @Test
  void aWrongTokenFailsAtOnceAlsoWhileNodesAreDown() {
    StandIn node = node(REJECTED);
    Trefoil store = open(builder(node, DEAD, node(REJECTED)).awaitCluster(true));
    for (int i = 0; i < 150; i++) {
      assertEquals(
          401, assertThrows(NotDoneException.class, () -> store.put("k", "v")).problem().status());
    }
    assertEquals(150, node.seen.size());
    assertEquals(
        401,
        assertThrows(NotDoneException.class, () -> store.liveMap("", String.class))
            .problem()
            .status());
    assertThrows(NotDoneException.class, () -> store.keepAlive("k", "v"));
    assertThrows(NotDoneException.class, () -> store.election("e").campaign("me"));
  }

  @Test
  void aWrongTokenDoesNotWaitForAFrozenNode() {
    StandIn frozen = node(REJECTED);
    frozen.isFrozen = true;
    Trefoil store = client(node(REJECTED), frozen);
    assertEquals(
        401, assertThrows(NotDoneException.class, () -> store.get("k")).problem().status());
  }

  @Test
  void aRunningWatchEndsOnlyWhenAllNodesRejectItsToken() {
    StandIn other = node(Reply.BROKEN, Reply.BROKEN, Reply.BROKEN, Reply.BROKEN, REJECTED);
    Watch watch = client(node(Reply.done(BEGIN), REJECTED), other).watch("k", IGNORE);
    assertEquals(401, assertThrows(NotDoneException.class, watch::await).problem().status());
    assertTrue(other.seen.size() >= 5);
  }

  @Test
  void aLiveMapWaitsForTheClusterOnlyIfTheClientIsToldSo() {
    var isUp = new AtomicBoolean();
    Reply empty = Reply.done("{\"keys\":[],\"next\":null}");
    StandIn node =
        node(
            exchange -> {
              boolean isWatch = exchange.getRequestURI().getPath().equals("/v1/watch");
              (isUp.get() ? isWatch ? Reply.begun(BEGIN) : empty : NO_QUORUM).to(exchange);
            });
    TrefoilBuilder hasty = builder(node).timeout(Duration.ofMillis(500));
    assertThrows(NotDoneException.class, () -> open(hasty).liveMap("", String.class));

    Trefoil store = open(hasty.awaitCluster(true));
    var map = CompletableFuture.supplyAsync(() -> store.liveMap("", String.class));
    long begun = System.nanoTime();
    StandIn.await(() -> System.nanoTime() - begun > Duration.ofMillis(1_500).toNanos());
    assertFalse(map.isDone());
    isUp.set(true);
    assertEquals(Map.of(), map.join());
  }

  @Test
  void theEnvironmentNamesTheNodesAndTheToken(@TempDir Path folder) throws IOException {
    StandIn node = node(Reply.done(""));
    String endpoints = DEAD + "," + node + "\n";
    String file = Files.writeString(folder.resolve("token"), "filed\n").toString();
    for (String tokenFile : List.of("", file)) {
      var variables =
          Map.of(
              "TREFOIL_ENDPOINT",
              endpoints,
              "TREFOIL_TOKEN",
              "plain",
              "TREFOIL_TOKEN_FILE",
              tokenFile);
      open(Trefoil.builder().environment(variables)).put("k", "v");
    }
    assertEquals(List.of("Bearer plain", "Bearer filed"), node.headers("Authorization"));

    assertEquals("the environment variable TREFOIL_ENDPOINT is not set", mistakeIn(Map.of()));
    assertEquals(
        "TREFOIL_CA: none.crt does not exist",
        mistakeIn(Map.of("TREFOIL_ENDPOINT", DEAD, "TREFOIL_CA", "none.crt")));
  }

  private static String mistakeIn(Map<String, String> variables) {
    return String.valueOf(
        assertThrows(IllegalArgumentException.class, () -> Trefoil.builder().environment(variables))
            .getMessage());
  }
}
