package io.trefoil.core.register.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.Allocation;
import io.trefoil.core.machine.Now;
import io.trefoil.core.memory.MemoryUse;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.register.protocol.Proposal;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PendingKeysTest {

  private static final Proposal PROPOSAL =
      new Proposal(Ballot.ZERO, Record.tombstone(Version.NONE), DedupState.EMPTY, false);

  private final PendingKeys pending =
      new PendingKeys(TestPools.with(MemoryUse.PENDING_KEYS, 4 * PendingKeys.ENTRY_BYTES), 100);

  @Test
  void suspectsAreBoundedAndGoWhenTheirPartitionIsSettled() {
    List<Key> keys =
        Stream.of("a", "b", "c", "d").map(each -> new Key("€" + each.repeat(300))).toList();
    keys.forEach(key -> pending.suspect(7, key, 5));
    pending.settle(7, 4);
    assertEquals(keys.subList(0, 2), List.copyOf(pending.suspects(7)));

    pending.settle(7, 5);
    pending.suspect(7, keys.getLast(), 6);
    assertEquals(Set.of(keys.getLast()), pending.suspects(7));
  }

  @Test
  void aPartitionSettlesUpToATimeAndTheOthersStay() {
    add(1, "a", 10);
    add(2, "b", 20);
    add(1, "c", 30);
    add(1, "d", 40);
    pending.settle(1, 30);
    assertEquals(List.of("b", "d"), keys());
    pending.settle(1, 30);
    pending.settle(3, 30);
    pending.settle(new Key("d"), Ballot.ZERO);
    pending.settle(1, Long.MAX_VALUE);
    assertEquals(List.of("b"), keys());
    add(1, "a", 50);
    assertEquals(2, pending.size());
    pending.settle(1, Long.MAX_VALUE);
    assertEquals(List.of("b"), keys());
  }

  @Test
  void aPartitionWithTooManyKeysIsComparedAsAWhole() {
    for (int i = 0; i < 6; i++) {
      add(i / 3, "k" + i, i);
    }
    assertEquals(List.of("k2", "k3", "k4", "k5"), keys());
    assertEquals(BitSet.valueOf(new long[] {0b1}), pending.overflowed());
    pending.settle(0, Long.MAX_VALUE);
    assertEquals(new BitSet(), pending.overflowed());
  }

  /// While one of five nodes was dead, all 4,096 partitions overflowed, and were compared again and
  /// again.
  @Test
  void aPartitionWithAllItsVotersDoesNotOverflowBecauseOfOthers() {
    for (int i = 0; i < 20; i++) {
      add(0, "missed" + i, i);
      add(1, "k" + i, i);
      pending.settle(new Key("k" + i), Ballot.ZERO);
    }
    assertEquals(BitSet.valueOf(new long[] {0b1}), pending.overflowed());
  }

  /// The last comparison with one of the voters may be from before it went away.
  @Test
  void anOlderComparisonSaysNothingOfKeysThatWereNotRecorded() {
    for (int i = 0; i < 5; i++) {
      add(i == 0 ? 1 : 0, "k" + i, 100 + i);
    }
    pending.settle(1, 99);
    assertTrue(pending.overflowed().get(1));
    pending.settle(1, 100);
    assertEquals(new BitSet(), pending.overflowed());
  }

  @Test
  void settlingAPartitionCopiesNoKeysOfOthers() {
    PendingKeys many = new PendingKeys(TestPools.ofHeap(1L << 40), Integer.MAX_VALUE);
    for (int i = 0; i < 50_002; i++) {
      many.add(Math.min(i, 2), new Key("k" + i), PROPOSAL, new Now(0, 0));
    }
    many.settle(0, Long.MAX_VALUE);
    long bytes = Allocation.bytesOf(() -> many.settle(1, Long.MAX_VALUE));
    assertEquals(50_000, many.size());
    assertTrue(bytes < many.size(), bytes + " bytes");
  }

  private void add(int partition, String key, long nanos) {
    pending.add(partition, new Key(key), PROPOSAL, new Now(nanos, 0));
  }

  private List<String> keys() {
    return pending.olderThan(Long.MAX_VALUE, 10, _ -> false).stream()
        .map(e -> e.key().text())
        .toList();
  }
}
