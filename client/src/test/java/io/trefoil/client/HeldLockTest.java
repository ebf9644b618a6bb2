package io.trefoil.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.client.StandIn.Reply;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A lock while its holder's machine is suspended, and the cluster's time goes on. */
class HeldLockTest extends StandIns {
  private static final Duration TTL = Duration.ofHours(1);
  private static final Reply ABSENT = Reply.problem(404, "not-found", "refused");
  private static final Reply WRITTEN =
      Reply.done("").with("ETag", "\"1\"").with("Trefoil-Fencing-Token", "1");
  private static final String SUSPENDED =
      "the lock a was lost: it was not renewed in time, because this machine was suspended or its"
          + " clock was set forward";

  @Test
  void itIsLostAtOnceAfterALongSuspension() throws Exception {
    HeldLock held = acquire(node(WRITTEN));
    suspend(TTL);
    assertFalse(held.isHeld());
    assertEquals(SUSPENDED, causeOfLoss(held));
  }

  @Test
  void itIsRenewedAtOnceAfterAShortSuspension() {
    StandIn node = node(WRITTEN);
    HeldLock held = acquire(node);
    suspend(TTL.dividedBy(2));
    StandIn.await(() -> !node.seen.isEmpty());
    StandIn.await(() -> held.remaining().compareTo(TTL.dividedBy(2)) > 0);
  }

  @Test
  void aRefusedRenewalWaitsAsTheNodeAsks() {
    StandIn node = node(NO_QUORUM.with("Retry-After", "1"));
    acquire(withoutRetries(node));
    long begun = System.nanoTime();
    suspend(TTL.dividedBy(2));
    StandIn.await(() -> node.seen.size() >= 2);
    assertTrue(System.nanoTime() - begun >= TimeUnit.SECONDS.toNanos(1));
  }

  @Test
  void aRefusedWaiterWaitsAsTheNodeAsks() {
    StandIn node = node(NO_QUORUM.with("Retry-After", "1000"));
    Lock lock = withoutRetries(node).lock("a");
    assertThrows(NotDoneException.class, () -> lock.tryAcquire(Duration.ofSeconds(4)));
    assertTrue(node.seen.size() <= 2, "one read at the start, and one when the time is over");
  }

  @Test
  void aRenewalThatFindsItExpiredBlamesNobodyElse() throws Exception {
    Reply refused = Reply.problem(412, "precondition-failed", "refused");
    HeldLock held = acquire(node(after(TTL.multipliedBy(2), refused), ABSENT));
    suspend(TTL.dividedBy(2));
    assertEquals(SUSPENDED, causeOfLoss(held));
  }

  @Test
  void theLossIsToldWhileARenewalHasNoAnswer() throws Exception {
    HeldLock held = acquire(node(after(TTL.multipliedBy(2), Reply.NEVER)));
    suspend(TTL.dividedBy(2));
    assertEquals(SUSPENDED, causeOfLoss(held), "before the client's timeout");
  }

  @Test
  void aClockThatIsSetBackAddsNoTime() {
    HeldLock held = acquire(node(WRITTEN));
    suspend(TTL.negated());
    assertTrue(held.isHeld() && held.remaining().compareTo(TTL) < 0);
  }

  @Test
  void aFencedWriteWithAnUnknownOutcomeIsNotSentAsANewTransaction() {
    var fenced = WriteOptions.defaults().fencedBy(acquire(node(WRITTEN)));
    StandIn node = node(Reply.problem(503, "timeout", "unknown"));
    Trefoil store = withoutRetries(node);
    assertThrows(UnknownOutcomeException.class, () -> store.add("b", 1, fenced));
    assertEquals(1, node.seen.size());
  }

  /** A copy of the waiting process would have the mark of the attempt that failed. */
  @Test
  void aWaiterHasNoMarkUntilItMayHaveWritten() {
    StandIn node =
        node(ABSENT, Reply.problem(412, "precondition-failed", "refused"), ABSENT, WRITTEN);
    Trefoil store = client(node);
    var claim = new LockClaim(store.lock("a"));
    assertFalse(claim.take(store).isPresent());
    assertTrue(claim.take(store).isPresent());
    assertNotEquals(node.headers("Content-Type").get(1), node.headers("Content-Type").get(3));
  }

  /** Takes a lock whose renewals go to this node. */
  private HeldLock acquire(StandIn node) {
    return acquire(open(builder(node).timeout(TTL)));
  }

  private HeldLock acquire(Trefoil store) {
    Lock lock = store.lock("a").ttl(TTL);
    var claim = new LockClaim(lock);
    assertTrue(claim.take(client(node(ABSENT, WRITTEN))).isPresent());
    return new HeldLock(claim, 1);
  }

  private static String causeOfLoss(HeldLock held) throws Exception {
    return held.lost().get(StandIn.LONG.toSeconds(), TimeUnit.SECONDS);
  }
}
