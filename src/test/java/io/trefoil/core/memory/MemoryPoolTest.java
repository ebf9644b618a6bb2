package io.trefoil.core.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sizes are in MiB of a heap of 192 MiB, so that they are those of the table in [MemoryUse].
class MemoryPoolTest {

  private static final long MIB = 1 << 20;

  private final MemoryPool pool = MemoryPool.within(192 * MIB);

  private static long fill(Allowance allowance) {
    assertTrue(allowance.tryTake(allowance.room()));
    assertFalse(allowance.tryTake(1));
    return allowance.used();
  }

  private static long used(MemoryPool pool) {
    return Arrays.stream(MemoryUse.values()).mapToLong(pool::used).sum();
  }

  @ParameterizedTest
  @ValueSource(longs = {96, 120, 192, 304, 976, 65_536})
  void allUsesTogetherStayWithinThePoolAndKeepTheirGuarantees(long heapMib) {
    var within = MemoryPool.within(heapMib * MIB);
    assertTrue(within.capacity() < (heapMib - 32) * MIB);
    List<Allowance> all = Arrays.stream(MemoryUse.values()).map(within::open).toList();
    var random = new Random(heapMib);
    long most = 0;
    for (int step = 0; step < 20_000; step++) {
      MemoryUse use = MemoryUse.values()[random.nextInt(all.size())];
      Allowance allowance = all.get(use.ordinal());
      long wanted = random.nextLong(2 * within.ceiling(use));
      long before = allowance.used();
      boolean fits = wanted <= before + allowance.room();

      assertEquals(fits, allowance.resize(wanted));
      assertEquals(fits ? wanted : before, allowance.used());
      assertTrue(fits || wanted > heapMib * MIB * use.guarantee / MemoryUse.PARTS);
      assertTrue(allowance.used() <= within.ceiling(use));
      most = Math.max(most, used(within));
    }
    assertTrue(most <= within.capacity() && most > within.capacity() * 3 / 4, "bytes: " + most);
  }

  @Test
  void threadsLoseNoMemory() {
    List<Allowance> all = Arrays.stream(MemoryUse.values()).map(pool::open).toList();
    Allowance reads = all.get(MemoryUse.READS.ordinal());
    long room = reads.room();
    all.parallelStream()
        .forEach(
            each -> {
              for (int step = 0; step < 20_000; step++) {
                each.resize(step % 20 * MIB);
              }
              each.resize(0);
            });

    assertEquals(room, reads.room());
  }

  @Test
  void anIdleNodeHasRoomFor64Reads() {
    assertTrue(fill(pool.open(MemoryUse.READS)) >= 64 * MIB);
  }

  @Test
  void readsLeaveRoomForABatchAndClientsLeaveRoomForTheReplica() {
    fill(pool.open(MemoryUse.READS));
    assertEquals(20 * MIB, fill(pool.open(MemoryUse.REQUESTS)));
    assertEquals(4 * MIB, fill(pool.open(MemoryUse.ANSWERS)));
    assertEquals(7 * MIB, fill(pool.open(MemoryUse.DISK_QUEUE)));
  }

  @Test
  void aCacheIsUsedUpWhenOthersNeedItsMemory() {
    Allowance cache = pool.open(MemoryUse.CACHED_REGISTERS);
    fill(cache);
    assertFalse(cache.isUsedUp());
    fill(pool.open(MemoryUse.ANSWERS));
    fill(pool.open(MemoryUse.REQUESTS));
    assertTrue(cache.isUsedUp());

    cache.resize(2 * MIB);
    assertFalse(cache.isUsedUp());
  }

  @Test
  void anOverdraftPassesTheCeilingButNotThePool() {
    Allowance scripts = pool.open(MemoryUse.SCRIPTS);
    assertTrue(scripts.tryOverdraw(50 * MIB));
    assertFalse(scripts.tryOverdraw(50 * MIB));
    assertEquals(50 * MIB, pool.used(MemoryUse.SCRIPTS));
  }
}
