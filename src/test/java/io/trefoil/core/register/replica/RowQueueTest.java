package io.trefoil.core.register.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowQueueTest {

  /// The queue grows and empties in turns, so that it grows at any place of its ring.
  @ParameterizedTest
  @ValueSource(ints = {1, 5, 1_000})
  void itHoldsTheSameAsAListOfRows(int differentNumbers) {
    var random = new SplittableRandom(differentNumbers);
    RowQueue queue = new RowQueue(2, 3);
    Deque<long[]> rows = new ArrayDeque<>();
    for (int step = 0; step < 10_000; step++) {
      long[] row = {random.nextLong(differentNumbers), -random.nextLong(differentNumbers), step};
      int percentAdded = step / 1_000 % 2 == 0 ? 55 + step / 250 : 25;
      if (random.nextInt(100) < percentAdded) {
        queue.add(row);
        rows.addLast(row);
      } else if (!rows.isEmpty()) {
        row = rows.removeFirst();
        assertEquals(row[2], queue.oldest(2));
        queue.removeOldest();
      }

      assertEquals(rows.size(), queue.size());
      assertSameRows(rows, queue, row[0], row[1]);
    }
  }

  private static void assertSameRows(Deque<long[]> rows, RowQueue queue, long first, long second) {
    assertArrayEquals(
        rows.reversed().stream().filter(row -> row[0] == first && row[1] == second).toArray(),
        queue.find(first, second).toArray());
  }
}
