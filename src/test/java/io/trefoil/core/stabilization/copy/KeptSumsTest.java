package io.trefoil.core.stabilization.copy;

import static io.trefoil.core.stabilization.StabilizationNetwork.tombstone;
import static io.trefoil.core.stabilization.StabilizationNetwork.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.stabilization.protocol.BucketSums;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KeptSumsTest {

  private static final long EPOCH = 2;

  private final KeptSums kept = new KeptSums();
  private final Map<Key, Register> disk = new TreeMap<>();

  @Test
  void theyStayEqualToThoseOfTheDisk() {
    SplittableRandom random = new SplittableRandom(1);
    write("before", value(1, 1, 10));
    kept.keep(0, EPOCH, kept.writes(0), read());
    for (int draw = 2; draw < 2_000; draw++) {
      String key = "k" + random.nextInt(50);
      long epoch = 1 + random.nextInt(2);
      Register held = disk.getOrDefault(new Key(key), Register.EMPTY);
      write(
          key,
          switch (random.nextInt(4)) {
            case 0 -> value(epoch, draw, 10);
            case 1 -> tombstone(epoch, draw);
            case 2 -> held.promising(held.promised().max(tombstone(epoch, draw).accepted()));
            default -> Register.EMPTY;
          });

      assertEquals(Optional.of(read()), kept.find(0));
    }
  }

  @Test
  void aReadingDuringAWriteIsNotKept() {
    long writes = kept.writes(0);
    BucketSums sums = read();
    write("a", value(1, 1, 10));
    kept.keep(0, EPOCH, writes, sums);

    assertEquals(Optional.empty(), kept.find(0));
  }

  @Test
  void theyCanBeForgotten() {
    kept.keep(0, EPOCH, 0, read());
    assertEquals(Optional.of(read()), kept.find(0));
    kept.forget(0);

    assertEquals(Optional.empty(), kept.find(0));
  }

  private void write(String text, Register register) {
    Key key = new Key(text);
    kept.writeBegan(0, key, disk.getOrDefault(key, Register.EMPTY), register);
    disk.put(key, register);
    kept.writeEnded(0);
  }

  private BucketSums read() {
    return BucketSums.EMPTY.plus(
        disk.entrySet().stream()
            .map(row -> new StoredRegister(row.getKey(), row.getValue().copiedIn(EPOCH)))
            .toList());
  }
}
