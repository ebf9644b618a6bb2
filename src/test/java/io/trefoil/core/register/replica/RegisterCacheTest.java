package io.trefoil.core.register.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.Allocation;
import io.trefoil.core.memory.Allowance;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RegisterCacheTest {

  private static final int MAX_BYTES = 4_000;

  private final RegisterCache cache = new RegisterCache(new Allowance(1 << 20), MAX_BYTES);

  @Test
  void aPartitionIsForgottenAndTheOthersStay() {
    cache.load(1, new Key("a"), Register.EMPTY);
    cache.load(1, new Key("b"), Register.EMPTY);
    RegisterCache.Entry other = cache.load(2, new Key("c"), Register.EMPTY);
    cache.removeAll(1);
    cache.removeAll(3);
    assertFalse(cache.find(new Key("a")).isPresent());
    assertFalse(cache.find(new Key("b")).isPresent());
    assertTrue(cache.find(new Key("c")).isPresent());
    cache.remove(other);
    cache.removeAll(2);
    assertFalse(cache.find(new Key("c")).isPresent());
  }

  @Test
  void forgettingAPartitionCopiesNoRegistersOfOthers() {
    RegisterCache large = new RegisterCache(new Allowance(Integer.MAX_VALUE), Integer.MAX_VALUE);
    int others = 50_000;
    for (int i = 0; i < others + 2; i++) {
      large.load(Math.min(i, 2), new Key("k" + i), Register.EMPTY);
    }
    large.removeAll(0);
    long bytes = Allocation.bytesOf(() -> large.removeAll(1));
    assertFalse(large.find(new Key("k1")).isPresent());
    assertTrue(bytes < others, bytes + " bytes");
  }

  @Test
  void onlySoManySmallRegistersAreKeptBesideThoseThatAreBeingWritten() {
    RegisterCache large = new RegisterCache(new Allowance(Integer.MAX_VALUE), MAX_BYTES);
    RegisterCache.Entry writing = large.load(0, new Key("writing"), Register.EMPTY);
    large.advance(writing, Register.EMPTY);
    fill(large, "a");
    large.load(0, new Key("last"), Register.EMPTY);
    assertFalse(large.find(new Key("a0")).isPresent());
    assertTrue(large.find(new Key("a1")).isPresent());
    assertTrue(large.find(writing.key).isPresent());

    large.persisted(writing, Register.EMPTY);
    fill(large, "b");
    assertFalse(large.find(writing.key).isPresent());
  }

  @Test
  void aRegisterThatWasForgottenWhileItWasWrittenDoesNotReturn() {
    RegisterCache.Entry erased = cache.load(0, new Key("a"), Register.EMPTY);
    cache.advance(erased, Register.EMPTY);
    cache.removeAll(0);
    RegisterCache.Entry next = cache.load(0, erased.key, Register.EMPTY);
    cache.advance(next, Register.EMPTY);
    cache.persisted(erased, Register.EMPTY);

    assertEquals(Optional.of(next), cache.find(erased.key));
  }

  @Test
  void whatWasEvictedIsNotMissedWhenItsPartitionGoes() {
    int count = 5_000;
    for (int i = 0; i < count; i++) {
      cache.load(i % 2, new Key("k" + i), Register.EMPTY);
    }
    assertFalse(cache.find(new Key("k0")).isPresent());
    cache.removeAll(0);
    cache.load(0, new Key("k0"), Register.EMPTY);
    assertTrue(cache.find(new Key("k" + (count - 1))).isPresent());
    assertEquals(0, cache.find(new Key("k0")).orElseThrow().partition);
  }

  private static void fill(RegisterCache cache, String prefix) {
    for (int i = 0; i < MAX_BYTES; i++) {
      cache.load(0, new Key(prefix + i), Register.EMPTY);
    }
  }
}
