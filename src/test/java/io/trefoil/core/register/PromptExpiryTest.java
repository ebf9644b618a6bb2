package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A value that nobody reads is replaced by a tombstone within seconds after its expiry. That frees
/// its bytes, and is what watchers are told.
class PromptExpiryTest extends RegisterScript {

  private static final Request EXPIRING = put("a").expiringAfter(1_000);
  private static final long HOUR = 3_600_000;

  @Test
  void anIdempotencyKeyDoesNotDelayIt() {
    write(once(EXPIRING), 3, 0, 1, 2);
    assertExpiresAt(0, 1, 2);
  }

  @Test
  void aLongTimeoutDoesNotDelayIt() {
    write(EXPIRING.within(60_000), 3, 0, 1, 2);
    assertExpiresAt(0, 1, 2);
  }

  @Test
  void theDeathOfTheFirstVoterDoesNotDelayIt() {
    write(EXPIRING, 3, 0, 1, 2);
    assertExpiresAt(1, 2);
  }

  @Test
  void aMoveDoesNotDelayIt() {
    write(EXPIRING, 3, 0, 1, 2);
    adopt(FIRST.moving(2, ids(3, 1, 2)), 0, 1, 2, 3);
    assertExpiresAt(0, 1, 2, 3);
  }

  @Test
  void ballotsFromTheFutureDoNotDelayIt() {
    setClocks(HOUR, 0, 1, 2, 3);
    write(put("ahead"), 3, 0, 1, 2);
    setClocks(0, 0, 1, 2, 3);
    write(EXPIRING, 3, 0, 1, 2);
    assertExpiresAt(0, 1, 2);
  }

  @Test
  void aWriteWhileClocksWereAheadKeepsNoOtherKeyOnDisk() {
    setClocks(HOUR, 0, 1, 2, 3);
    var other = new Operation.Put(new Key("other"), Value.of(new byte[1]), new Condition.Always());
    write(Request.of(other), 3, 0, 1, 2);
    setClocks(0, 0, 1, 2, 3);
    write(EXPIRING, 3, 0, 1, 2);
    assertExpiresAt(0, 1, 2);
    network.run(COLLECTION_MILLIS);
    assertEquals(Register.EMPTY, network.site(0).register(KEY));
  }

  @Test
  void theValueDoesNotReturnWhenClocksAreSetBack() {
    write(once(EXPIRING), 3, 0, 1, 2);
    network.run(10_000);
    setClocks(-30_000, 0, 1, 2, 3);
    assertEquals(ABSENT, read(3, 0, 1, 2));
  }

  @Test
  void aRetryAfterTheExpiryDoesNotWriteTheValueAgain() {
    var version = write(once(EXPIRING), 3, 0, 1, 2);
    network.run(30_000);
    assertEquals(version, write(once(EXPIRING), 3, 0, 1, 2));
    assertEquals(ABSENT, read(3, 0, 1, 2));
  }

  /// A restart loses the queue of the tombstones that wait for their removal.
  @Test
  void theTombstoneIsRemovedAlsoAfterARestart() {
    write(EXPIRING.within(10_000), 3, 0, 1, 2);
    assertExpiresAt(0, 1, 2);
    IntStream.range(0, 3).forEach(node -> network.site(node).start());
    network.run(20_000);
    IntStream.range(0, 3).forEach(node -> assertEquals(List.of(), network.site(node).keys()));
  }

  @Test
  void theBytesOfADeletedValueGoAlthoughItsOutcomeStays() {
    write(put("a"), 3, 0, 1, 2);
    write(once(DELETE), 3, 0, 1, 2);
    network.run(10_000);
    Register kept = network.site(2).register(KEY);
    assertEquals(1, kept.dedupState().outcomes().size());
    assertEquals(0, kept.record().orElseThrow().valueBytes() + kept.dedupState().replyBytes());
  }

  /// Only these nodes hear each other.
  private void assertExpiresAt(int... voters) {
    network.run(4_500, connect(IntStream.concat(IntStream.of(voters), IntStream.of(3)).toArray()));
    for (int voter : voters) {
      assertEquals(
          Optional.empty(), network.site(voter).register(KEY).record().flatMap(Record::value));
      assertTrue(
          network.machine(voter).takeChanges().stream()
              .anyMatch(change -> KeyChange.of(change.held()).kind() == KeyChange.Kind.EXPIRE),
          "watchers are told by voter " + voter);
    }
  }
}
