package io.trefoil.service;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.trefoil.WaitLimit;
import io.trefoil.core.memory.Allowance;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// At the start of each case, a batch has the only slot, and its operations wait at the node. The
/// other requests are too large to count as light.
class IntakeTest {

  private static final int BYTES = 300 << 10;
  private static final long LONG_MILLIS = 2 * WaitLimit.MAX_WAIT.toMillis();

  private final Vertx vertx = Vertx.vertx();
  private final Intake intake = new Intake(vertx);
  private final Budget memory = Budget.ofBytes("request-memory", new Allowance(512 << 10));
  private final List<Integer> begun = new CopyOnWriteArrayList<>();
  private final List<Integer> discarded = new CopyOnWriteArrayList<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final Caller first = caller(0);

  @BeforeEach
  void fill() {
    first.waitingOperations.set(100);
    send(first, 0, LONG_MILLIS);
    assertEquals(List.of(0), begun);
  }

  @AfterEach
  void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void aRequestThatGetsNoTurnIsRefusedUnread() {
    send(caller(1), 1, 1);

    until(() -> !failures.isEmpty());

    var refusal = assertInstanceOf(ProblemException.class, failures.getFirst());
    assertEquals(ProblemKind.OVERLOADED, refusal.problem().kind());
    assertEquals(List.of(0), begun);
  }

  /// Such a request is being uploaded slowly, or waits for keys without a quorum.
  @Test
  void aRequestWithNothingInTheQueueOfTheNodeKeepsNobodyWaiting() {
    send(caller(1), 1, LONG_MILLIS);

    first.waitingOperations.set(0);

    until(() -> begun.equals(List.of(0, 1)));
    assertEquals(0, memory.used());
  }

  @Test
  void aRequestWhoseClientHasLeftIsNotRead() {
    send(caller(1), 1, LONG_MILLIS).cancel();
    send(caller(2), 2, LONG_MILLIS);

    first.waitingOperations.set(0);

    until(() -> begun.size() == 2);
    assertEquals(List.of(0, 2), begun);
  }

  @Test
  void aBodyForWhichThereIsNoMemoryIsDiscardedAndNeverBegun() {
    send(caller(1), 1, LONG_MILLIS);
    send(caller(2), 2, 1);
    assertEquals(List.of(2), discarded);

    first.waitingOperations.set(0);

    until(() -> failures.size() == 1 && begun.size() == 2);
    assertEquals(List.of(0, 1), begun);
  }

  private Cancellable send(Caller caller, int number, long timeoutMillis) {
    var request = new BulkyRequest(BYTES, timeoutMillis, () -> discarded.add(number));
    Budget.Hold hold = memory.open(caller.client());
    return intake
        .admit(
            caller,
            request,
            hold,
            () -> {
              begun.add(number);
              return Uni.createFrom().nothing();
            })
        .onTermination()
        .invoke(hold::close)
        .subscribe()
        .with(_ -> {}, failures::add);
  }

  private static Caller caller(int port) {
    var origin = new Caller.Origin(SocketAddress.inetSocketAddress(port + 1, "10.0.0.1"), () -> "");
    return new Caller(
        Caller.Realm.TOKEN_FILE, new ClientRights("shop", List.of()), origin, () -> true, null);
  }

  private static void until(Callable<Boolean> holds) {
    await().atMost(WaitLimit.MAX_WAIT).until(holds);
  }
}
