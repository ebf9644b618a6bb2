package io.trefoil.core.stabilization.copy;

import static io.trefoil.core.stabilization.StabilizationNetwork.tombstone;
import static io.trefoil.core.stabilization.StabilizationNetwork.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.RegisterTable;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.register.protocol.KeyTotals;
import io.trefoil.core.stabilization.protocol.BucketSums;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    kept.enter(0, EPOCH);
    finish(kept.begin(0, List.of()), () -> {});
    for (int draw = 2; draw < 2_000; draw++) {
      String key = "k" + random.nextInt(50);
      long epoch = 1L + random.nextInt(2);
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
  void aDigestIsOfItsBeginningWhateverIsWrittenMeanwhile() {
    SplittableRandom random = new SplittableRandom(1);
    Runnable anyWrite =
        () ->
            write(
                "k" + random.nextInt(9),
                random.nextInt(3) == 0 ? Register.EMPTY : value(1, random.nextInt(1, 999), 10));
    kept.enter(0, EPOCH);
    for (int round = 0; round < 500; round++) {
      if (random.nextBoolean()) {
        kept.forget(0);
      }
      List<Key> without = List.of(new Key("k2"), new Key("k" + random.nextInt(9)));
      BucketSums before = read(without);
      ReplicaDigest digest = kept.begin(0, without);
      finish(digest, anyWrite);
      assertEquals(before, digest.sums());
      assertEquals(Optional.of(read()), kept.find(0));
    }
  }

  @Test
  void aDigestOfAnEarlierEpochIsNotKept() {
    ReplicaDigest digest = kept.begin(0, List.of());
    kept.enter(0, EPOCH);
    finish(digest, () -> {});
    assertEquals(Optional.empty(), kept.find(0));
  }

  @Test
  void theyOutliveAChangeOfTheVotersUnlessARegisterIsLoose() {
    Register plain = value(1, 1, 10);
    for (Register register :
        List.of(tombstone(1, 2), plain.promising(value(1, 2, 0).accepted()), plain)) {
      for (boolean isRead : List.of(false, true)) {
        disk.clear();
        kept.erased(0);
        kept.enter(0, 1);
        write("a", Register.EMPTY.promising(plain.accepted()));
        if (isRead) {
          kept.forget(0);
        }
        write("a", register);
        finish(kept.begin(0, List.of()), () -> {});
        kept.enter(0, EPOCH);
        assertEquals(Optional.of(read()).filter(_ -> register == plain), kept.find(0));
      }
    }
  }

  /// Reads one register at a time. Each part shows one write, and misses another.
  private void finish(ReplicaDigest digest, Runnable write) {
    ScanPage page;
    do {
      write.run();
      var table = new RegisterTable();
      disk.forEach((key, register) -> table.put(0, key, register));
      page = table.page(digest.rest(), Set.of(), 1);
      write.run();
      digest.read(page.registers());
    } while (!page.last());
    kept.end(digest);
  }

  @Test
  void theyCanBeForgotten() {
    kept.startWith(0, EPOCH, read(), 0, KeyTotals.NONE);
    assertEquals(Optional.of(read()), kept.find(0));
    kept.forget(0);

    assertEquals(Optional.empty(), kept.find(0));
  }

  private void write(String text, Register register) {
    Key key = new Key(text);
    kept.writeBegan(0, key, disk.getOrDefault(key, Register.EMPTY), register);
    disk.put(key, register);
    disk.remove(key, Register.EMPTY);
    kept.writeEnded(0);
  }

  private BucketSums read() {
    return read(List.of());
  }

  private BucketSums read(List<Key> without) {
    return BucketSums.EMPTY.plus(
        disk.entrySet().stream()
            .filter(row -> !without.contains(row.getKey()))
            .map(row -> new StoredRegister(row.getKey(), row.getValue().copiedIn(EPOCH)))
            .toList());
  }
}
