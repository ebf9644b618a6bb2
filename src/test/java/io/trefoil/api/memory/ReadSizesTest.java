package io.trefoil.api.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadSizesTest {

  private static final int LARGE = 1 << 20;

  private final ReadSizes sizes = new ReadSizes();

  @Test
  void eachClientHasTheMeanOfItsOwnLastReads() {
    for (int i = 0; i < 20; i++) {
      sizes.observe("large", LARGE);
      sizes.observe("small", 100);
    }
    assertTrue(sizes.of("large") > 0.9 * LARGE);
    assertEquals(0, sizes.of("small"));

    IntStream.range(0, 60).forEach(_ -> sizes.observe("large", 100));
    assertEquals(0, sizes.of("large"));
  }

  @Test
  void onlySoManyClientsAreRemembered() {
    IntStream.rangeClosed(0, ReadSizes.MOST_CLIENTS).forEach(i -> sizes.observe("c" + i, LARGE));

    assertEquals(0, sizes.of("c0"));
    assertTrue(sizes.of("c1") > 0);
  }
}
