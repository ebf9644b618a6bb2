package io.trefoil.core.register.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Old stamps arrive all the time on a busy node. They must not keep every outcome for ever.
class RetentionTest {
  private static final Key KEY = new Key("k");
  private static final long OLD = 1;

  private final Retention retention =
      new Retention(new HybridClock(new NodeId(1), 1), Duration.ofSeconds(10), Rule.ALL);

  @Test
  void anOldStampKeepsOnlyTheOutcomesOfItsKey() {
    retention.observe(at(0));
    learnOldStamp(KEY);

    assertTrue(retention.isOver(new Key("other"), OLD, at(29)));
    assertFalse(retention.isOver(KEY, OLD, at(29)));
    assertFalse(retention.isOver(IdempotencyRow.keyOf(KEY, 7), OLD, at(29)));
    assertTrue(retention.isOver(KEY, OLD, at(30)));
  }

  @Test
  void aKeyStaysInDoubtHoweverManyFollow() {
    retention.observe(at(0));
    learnOldStamp(KEY);
    for (int i = 0; i < 20_000; i++) {
      learnOldStamp(new Key("other" + i));
    }

    assertFalse(retention.isOver(KEY, OLD, at(29)));
  }

  private void learnOldStamp(Key key) {
    retention.learn(key, DedupState.EMPTY, new DedupState(List.of(), 0, List.of(), OLD), at(20));
  }

  private static Now at(long seconds) {
    return new Now(seconds * 1_000_000_000, seconds * 1_000);
  }
}
