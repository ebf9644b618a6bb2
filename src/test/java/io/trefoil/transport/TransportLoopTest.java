package io.trefoil.transport;

import static io.trefoil.transport.TestPeer.eventually;
import static io.trefoil.transport.TestPeer.join;
import static io.trefoil.transport.TransportTest.accept;
import static io.trefoil.transport.TransportTest.nack;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.node.Message;
import io.trefoil.transport.message.TransportStats.Direction;
import io.trefoil.transport.message.TransportStats.SocketKind;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.net.BindException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Two peers with two loops each. Each has its own Vert.x, so that one node can be held up alone.
class TransportLoopTest {

  private final Vertx first = Vertx.vertx();
  private final Vertx second = Vertx.vertx();
  private final TestPeer a = TestPeer.openWithTwoLoops(first, 1, 0);
  private final TestPeer b = TestPeer.openWithTwoLoops(second, 2, 0);
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @AfterEach
  void close() {
    released.complete(null);
    a.close();
    b.close();
    join(first.close());
    join(second.close());
  }

  @Test
  void messagesKeepTheirOrderAndArriveOnTheNodesLoop() {
    Set<Context> loops = ConcurrentHashMap.newKeySet();
    b.onMessage = () -> loops.add(Vertx.currentContext());
    List<Message> messages = IntStream.range(0, 100).mapToObj(TransportTest::nack).toList();

    a.send(b.peer(), messages);

    eventually(() -> b.messages().equals(messages) && !loops.isEmpty());
    assertEquals(Set.of(b.context), loops);
    assertTrue(a.traffic(Direction.OUT, SocketKind.DATAGRAM).packets() < 10, "they share packets");
  }

  /// Without a limit, a flood would fill the heap of a node that is slower than its sockets.
  @Test
  void whileTheNodeIsBehindPacketsStayInTheSockets() throws InterruptedException {
    int bytes = 100_000;
    b.context.runOnContext(_ -> released.join());
    a.send(b.peer(), Collections.nCopies(40, accept(bytes)));
    eventually(() -> b.traffic(Direction.IN, SocketKind.STREAM).bytes() > 2 * bytes);
    Thread.sleep(300);

    long read = b.traffic(Direction.IN, SocketKind.STREAM).bytes();
    assertTrue(read < 3L * TransportLoop.WAITING_BYTES, read + " bytes were read");
    released.complete(null);
    eventually(() -> b.received.size() == 40);
  }

  @Test
  void aTaskAfterReadingComesBehindTheMessagesThatWereRead() {
    CompletableFuture<Integer> receivedBefore = new CompletableFuture<>();
    b.context.runOnContext(
        _ -> {
          released.join();
          b.transport.afterReading(() -> receivedBefore.complete(b.received.size()));
        });
    a.send(b.peer(), List.of(nack(1), nack(2)));
    eventually(() -> b.traffic(Direction.IN, SocketKind.DATAGRAM).packets() > 0);
    released.complete(null);

    eventually(receivedBefore::isDone);
    assertEquals(2, receivedBefore.join());
  }

  @Test
  void aMessageThatCannotBeSentEndsTheNodeAndTheNextOneStillLeaves() {
    a.context.runOnContext(
        _ -> {
          a.transport.send(b.peer(), a.envelope(b.id, new Message.OfMembership(null)));
          a.transport.send(b.peer(), a.envelope(b.id, nack(1)));
        });

    eventually(() -> a.failures.size() == 1 && b.messages().equals(List.of(nack(1))));
  }

  @Test
  void whatWasSentBeforeTheCloseStillLeaves() {
    a.context.runOnContext(
        _ -> {
          a.transport.send(b.peer(), a.envelope(b.id, nack(1)));
          a.transport.close();
          a.transport.send(b.peer(), a.envelope(b.id, nack(2)));
        });

    eventually(() -> b.messages().equals(List.of(nack(1))));
  }

  @Test
  void aPortInUseIsNamed() {
    int port = a.transport.address().port();

    var failure =
        assertThrows(CompletionException.class, () -> TestPeer.openWithTwoLoops(second, 3, port));

    assertInstanceOf(BindException.class, failure.getCause());
  }

  @Test
  void theCloseFreesThePortAndTheThreadEndsWithVertx() {
    int port = b.transport.address().port();
    b.close();
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    Vertx third = Vertx.vertx();
    TestPeer again = TestPeer.openWithTwoLoops(third, 2, port);
    List<Thread> added =
        Thread.getAllStackTraces().keySet().stream()
            .filter(each -> each.getName().startsWith("trefoil-peers") && !before.contains(each))
            .toList();
    again.close();
    join(third.close());

    eventually(() -> added.stream().anyMatch(thread -> !thread.isAlive()));
  }
}
