package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.client.NotDoneException;
import io.trefoil.client.Operation;
import io.trefoil.client.StandIn;
import io.trefoil.client.StandIn.Reply;
import io.trefoil.client.StandIns;
import io.trefoil.client.Trefoil;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The ring of these tests has two partitions. A node's name is its address. */
class RoutingTest extends StandIns {
  private static final String FIRST = key(hash -> hash >= 0);
  private static final String SECOND = key(hash -> hash < 0);

  private volatile Reply ofB = Reply.done("b");
  private final StandIn a = node(Reply.done("a"));
  private final StandIn b = node(exchange -> ofB.to(exchange));

  @Test
  void aKeyGoesToItsProposerWhoseAddressIsLearned() {
    announce("0,1", a, b);
    Trefoil store = client(a);

    awaitAnswer("b", store, SECOND);
    awaitAnswer("a", store, FIRST);

    assertEquals("c1", b.headers("Trefoil-Cluster").get(0));
    assertEquals(1, store.endpoints().size());
    a.close();
    assertEquals("b", read(store, FIRST));
  }

  @Test
  void theBatchesOfABulkJobGoToTheirProposer() {
    announce("0,1", a, b);
    Trefoil store = client(a);
    awaitAnswer("b", store, SECOND);
    ofB = Reply.of(200, "{\"outcomes\": [{\"status\": 204}]}");
    int before = b.seen.size();

    for (int i = 0; i < 4; i++) {
      var batch = List.of(Operation.delete(SECOND).json());
      store.unwrap(Transport.class).batch(batch, true, new Throttle(1, 1));
    }

    assertEquals(before + 4, b.seen.size());
  }

  @Test
  void aLearnedAddressThatPassesToSomethingElseCausesNoError() {
    announce("0,1", a, b);
    for (Reply other :
        List.of(Reply.problem(421, "wrong-cluster", "none"), Reply.of(404, "not here"))) {
      ofB = Reply.done("b");
      Trefoil store = client(a);
      awaitAnswer("b", store, SECOND);

      ofB = other;

      assertEquals("a", read(store, SECOND));
    }
  }

  @Test
  void nothingIsLearnedBehindAProxyOrWithSecretsInPlainText() {
    StandIn proxy = node(Reply.done("proxy"));
    announce("0,1", a, b, proxy);
    List<Trefoil> stores =
        List.of(
            client(proxy),
            open(builder(a).token("secret")),
            open(builder(a).header("X-Key", "secret")),
            open(builder(a).routing(false)));

    StandIn.await(
        () -> {
          stores.forEach(store -> read(store, SECOND));
          return proxy.probes.get() >= 2 && a.probes.get() >= 4;
        });

    assertEquals(0, b.probes.get() + b.seen.size());
  }

  @Test
  void aNodeIsLeftOutWhileItIsNotReady() {
    announce("0,1", a, b);
    Trefoil store = open(builder(a, b).token("secret"));
    awaitAnswer("b", store, SECOND);

    b.probeReply = Reply.problem(503, "not-ready", "none");
    awaitAnswer("a", store, SECOND);
    b.probeReply = Reply.done("");
    awaitAnswer("b", store, SECOND);
  }

  @Test
  void aFarNodeIsLeftOut() {
    announce("0,1", a, b);
    b.probeReply =
        exchange -> {
          Thread.sleep(350);
          Reply.done("").to(exchange);
        };
    Trefoil store = client(b, a);

    StandIn.await(() -> read(store, SECOND).equals("a") && b.probes.get() >= 2);
  }

  @Test
  void keysWithoutAQuorumTakeFewConnectionsAndHoldUpNoOthers() {
    announce("-1,1", a, b);
    Trefoil store = client(a);
    awaitAnswer("b", store, SECOND);
    a.close();
    var open = new AtomicInteger();
    ofB =
        exchange -> {
          if (exchange.getRequestMethod().equals("GET")) {
            Reply.done("b").to(exchange);
          } else {
            open.incrementAndGet();
          }
        };

    var calls = IntStream.range(0, 1_000).mapToObj(i -> store.async().put(FIRST, "v")).toList();
    StandIn.await(() -> open.get() >= 32);

    assertEquals("b", store.async().get(SECOND).join().orElseThrow().text());
    assertTrue(calls.stream().noneMatch(CompletableFuture::isDone));
    assertEquals(32, open.get());
    assertThrows(
        NotDoneException.class,
        () -> store.withTimeout(Duration.ofMillis(300)).put(FIRST, "never sent"));
  }

  @Test
  void onlyOpenWritesOfTheSameKeyNeedAnotherSession() {
    Sessions sessions = new Sessions(() -> Instant.EPOCH, () -> 0, pulse -> {});
    Function<String, String> end = name -> name.substring(name.indexOf('.') + 1);

    List<String> during =
        sessions.run(
            List.of("a", "b"),
            outer ->
                List.of(
                    end.apply(outer),
                    sessions.run(List.of("c", "b"), end),
                    sessions.run(List.of("c"), end)));

    assertEquals(List.of("0:1", "1:2", "0:3"), during);
    assertEquals("0:4", sessions.run(List.of("b"), end));
  }

  private void announce(String proposers, StandIn... at) {
    for (StandIn node : at) {
      node.routes =
          "{'cluster':'c1','nodes':[{'name':'%1$s','address':'%1$s'},{'name':'%2$s','address':'%2$s'}],'proposers':[%3$s]}"
              .formatted(a, b, proposers)
              .replace('\'', '"');
    }
  }

  private static void awaitAnswer(String text, Trefoil store, String key) {
    StandIn.await(() -> IntStream.range(0, 3).allMatch(i -> read(store, key).equals(text)));
  }

  private static String read(Trefoil store, String key) {
    return store.get(key).orElseThrow().text();
  }

  private static String key(Predicate<Long> hash) {
    return IntStream.range(0, 99)
        .mapToObj(i -> "k" + i)
        .filter(key -> hash.test(KeyHash.of(key)))
        .findFirst()
        .orElseThrow();
  }
}
