package io.trefoil.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.client.StandIn.Reply;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullUnmarked
class TrefoilTest extends StandIns {
  private static final int ASYNC_CALLS = 64;

  @Override
  protected TrefoilBuilder builder(Object... nodes) {
    return super.builder(nodes).maxAsyncCalls(ASYNC_CALLS);
  }

  @Test
  void aChangedTokenFileIsReadAgain(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("token"), "old\n");
    Reply replacing =
        exchange -> {
          Files.writeString(file, "new\n");
          Reply.problem(401, "unauthenticated", "none").to(exchange);
        };
    StandIn node = node(replacing, Reply.done(""));
    Trefoil store = open(builder(node).tokenFile(file));
    store.put("k", "v");
    assertEquals(List.of("Bearer old", "Bearer new"), node.headers("Authorization"));

    Files.writeString(file, "\uFEFFthird\r\n");
    StandIn.await(
        () -> store.get("k").isPresent() && node.headers("Authorization").contains("Bearer third"));
  }

  @Test
  void changedHeadersAreAskedForAgain() {
    StandIn node = node(Reply.problem(401, "unauthenticated", "none"), Reply.done(""));
    open(builder(node)
            .headers(
                () -> List.of("Authorization", node.seen.isEmpty() ? "Bearer old" : "Bearer new")))
        .put("k", "v");
    assertEquals(List.of("Bearer old", "Bearer new"), node.headers("Authorization"));
  }

  @Test
  void noMessageShowsASecret(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("token"), "se cret");
    List<UnaryOperator<TrefoilBuilder>> mistakes =
        List.of(
            it -> it.token("se\ncret"),
            it -> it.tokenFile(file),
            it -> it.header("Authorization", "se\ncret"),
            it -> it.endpoints("http://me:secret@a"));
    for (var mistake : mistakes) {
      var thrown =
          assertThrows(IllegalArgumentException.class, () -> mistake.apply(builder(DEAD)).build());
      assertFalse(thrown.getMessage().contains("cret"), thrown.getMessage());
    }
  }

  @Test
  void whatCouldReachOtherKeysIsNotSent() {
    Trefoil store = withoutRetries(DEAD);
    for (String key : List.of("", "a\ud800", "ä".repeat(257))) {
      assertThrows(IllegalArgumentException.class, () -> store.delete(key));
    }
    assertThrows(IllegalArgumentException.class, () -> store.deletePrefix(""));
    assertThrows(IllegalArgumentException.class, () -> store.deletePrefix("\ud800"));
  }

  @Test
  void aListingReadsOnlyThePagesThatAreNeeded() {
    StandIn node =
        node(Reply.done("{\"keys\":[{\"key\":\"c+\"}],\"prefixes\":[\"b/\"],\"next\":\"c+\"}"));
    Stream<ListedKey> keys = client(node).list("");
    assertEquals(List.of(), node.seen);
    assertEquals(List.of("b/", "c+", "b/"), keys.limit(3).map(ListedKey::key).toList());
    assertEquals(2, node.seen.size());
    assertTrue(node.seen.get(1).target().endsWith("&after=c%2B"));
  }

  @Test
  void anInterruptEndsACallAndStaysSet() {
    Thread caller = Thread.currentThread();
    Trefoil store = client(node(exchange -> caller.interrupt()));
    try {
      assertEquals(
          "interrupted",
          assertThrows(UnknownOutcomeException.class, () -> store.put("k", "v")).problem().name());
      assertFalse(
          assertThrows(NotDoneException.class, () -> store.put("k", "v")).isWorthRepeating());
    } finally {
      assertTrue(Thread.interrupted());
    }
  }

  @Test
  void waitingCallsEndAtTheirTimeoutAndAllEndWithTheClient() {
    StandIn node = node(Reply.NEVER);
    Trefoil store = client(node);
    var running =
        IntStream.range(0, ASYNC_CALLS).mapToObj(i -> store.async().put("k", "v")).toList();
    StandIn.await(() -> node.seen.size() == running.size());
    var waiting = store.async().put("k", "v");
    var hurried =
        store.async().put("k", "v", WriteOptions.defaults().timeout(Duration.ofMillis(1)));
    assertInstanceOf(NotDoneException.class, failure(hurried));

    store.close();

    running.forEach(call -> assertInstanceOf(UnknownOutcomeException.class, failure(call)));
    assertEquals(
        "closed", assertInstanceOf(NotDoneException.class, failure(waiting)).problem().name());
  }

  @Test
  void cancellingAFutureClosesItsConnection() throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      var call =
          client("127.0.0.1:" + server.getLocalPort())
              .withTimeout(Duration.ofDays(1))
              .async()
              .get("k");
      try (Socket socket = server.accept()) {
        socket.setSoTimeout((int) StandIn.LONG.toMillis());
        socket.getInputStream().read();
        call.cancel(true);
        socket.getInputStream().readAllBytes();
        assertEquals(-1, socket.getInputStream().read());
      }
    }
  }

  @Test
  void httpsToAPortWithoutTlsIsNotDoneAndSaysWhy() throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      var call = withoutRetries("https://127.0.0.1:" + server.getLocalPort()).async().put("k", "v");
      try (Socket socket = server.accept()) {
        socket.getOutputStream().write(Value.of("HTTP/1.1 400 Bad Request\r\n\r\n").bytes());
        String message = assertInstanceOf(NotDoneException.class, failure(call)).getMessage();
        assertTrue(message.contains("cannot be reached"), message);
      }
    }
  }

  @Test
  void aHandshakeOfTlsMayTakeSeconds() throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      Trefoil store = client("https://127.0.0.1:" + server.getLocalPort());
      long begun = System.nanoTime();
      store.async().get("k");
      try (Socket socket = server.accept()) {
        socket.getInputStream().readAllBytes();
        assertTrue(Duration.ofNanos(System.nanoTime() - begun).toSeconds() >= 5);
      }
    }
  }

  @Test
  void callbacksThatBlockHoldUpNoOtherCall() {
    var attached = new CountDownLatch(1);
    Trefoil store =
        client(
            node(
                exchange -> {
                  attached.await();
                  Reply.done("").to(exchange);
                }));
    var end = new CompletableFuture<Void>();
    var blocked = new AtomicInteger();
    for (int i = 0; i <= ASYNC_CALLS; i++) {
      store
          .async()
          .get("k")
          .thenRun(
              () -> {
                blocked.incrementAndGet();
                end.join();
              });
    }
    attached.countDown();
    try {
      StandIn.await(() -> blocked.get() > ASYNC_CALLS);
    } finally {
      end.complete(null);
    }
  }

  @Test
  void anUpdateBeginsAgainOnlyAfterARefusal() {
    StandIn node =
        node(
            Reply.problem(404, "not-found", "refused"),
            Reply.problem(412, "precondition-failed", "refused"),
            Reply.done("a").with("ETag", "\"1\""),
            Reply.BROKEN,
            Reply.done("").with("ETag", "\"2\""));
    Entry entry = client(node).update("k", old -> Value.of(old.map(Entry::text).orElse("") + "b"));
    assertEquals(new Entry("k", Value.of("ab"), "2", Optional.empty()), entry);
    assertEquals("*", node.headers("If-None-Match").get(1));
    assertEquals(Arrays.asList(null, null, null, "\"1\"", "\"1\""), node.headers("If-Match"));
  }

  @Test
  void theWinnerOfAnUpdateLeavesTheKeyToOthersForAWhile() {
    Reply slowRefusal =
        exchange -> {
          Thread.sleep(300);
          Reply.problem(412, "precondition-failed", "refused").to(exchange);
        };
    Reply done = Reply.done("").with("ETag", "\"1\"");
    Trefoil store = client(node(done, done, slowRefusal, Reply.done("").with("ETag", "\"2\"")));
    store.get("k");
    long begun = System.nanoTime();
    store.update("k", old -> Value.of("a"));
    store.update("k", old -> Value.of("b"));
    assertTrue(Duration.ofNanos(System.nanoTime() - begun).toMillis() >= 900);
  }

  private static Throwable failure(CompletableFuture<?> call) {
    return assertThrows(CompletionException.class, call::join).getCause();
  }

  @Test
  void deletingAPrefixLeavesHeldLocks() throws IOException {
    String page =
        """
        {"keys":[{"key":"locks/held","expires":"2999-01-01T00:00:00Z"},{"key":"locks/data"}]}
        """;
    StandIn node =
        node(
            Reply.done(""),
            Reply.done(page),
            Reply.done("{\"outcomes\":[{\"status\":204,\"version\":\"v\"}]}"));
    assertEquals(1, open(builder(node)).deletePrefix("lo"));
    assertEquals("/v1/kv:announce?action=delete&prefix=lo", node.seen.get(0).target());
    assertFalse(node.seen.get(2).body().contains("locks/held"));
  }
}
