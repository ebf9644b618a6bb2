package io.trefoil.core.stabilization.protocol;

import static io.trefoil.core.stabilization.StabilizationNetwork.tombstone;
import static io.trefoil.core.stabilization.StabilizationNetwork.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BucketSumsTest {

  @Test
  void orderAndPartsDoNotMatter() {
    List<StoredRegister> registers = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      registers.add(new StoredRegister(new Key("key" + i), value(1, i + 1, 5)));
    }
    BucketSums forwards = BucketSums.EMPTY.plus(registers);
    BucketSums backwards =
        BucketSums.EMPTY
            .plus(registers.reversed().subList(0, 123))
            .plus(registers.reversed().subList(123, 500));

    assertEquals(forwards, backwards);
    assertEquals(0, forwards.differing(backwards));
    assertEquals(forwards, BucketSums.of(forwards.toArray()));
  }

  @Test
  void whatIsMissingShowsInItsBucketAlone() {
    for (int i = 0; i < 500; i++) {
      Key key = new Key("key" + i);
      BucketSums one = BucketSums.EMPTY.plus(List.of(new StoredRegister(key, value(1, 1, 5))));

      assertEquals(1L << BucketSums.bucket(key), one.differing(BucketSums.EMPTY));
    }
  }

  @Test
  void tombstonesCount() {
    assertNotEquals(BucketSums.EMPTY, sumsOf(tombstone(1, 1)));
  }

  @Test
  void promisesAboveTheRecordCount() {
    Ballot promised = value(2, 1, 5).accepted();
    Register record = value(1, 1, 5);

    assertNotEquals(BucketSums.EMPTY, sumsOf(Register.EMPTY.promising(promised)));
    assertNotEquals(sumsOf(record), sumsOf(record.promising(promised)));
    assertNotEquals(sumsOf(value(2, 1, 5)), sumsOf(record.promising(promised)));
  }

  /// A voter that had only promised the ballot of a record counted as equal, and never got it.
  /// Found by seed 100003319 of mayhem with 4 nodes.
  @Test
  void aPromiseIsNotTakenForARecordUnderTheSameBallot() {
    Register record = value(1, 1, 5);
    assertNotEquals(sumsOf(record), sumsOf(Register.EMPTY.promising(record.accepted())));
  }

  private static BucketSums sumsOf(Register register) {
    return BucketSums.EMPTY.plus(List.of(new StoredRegister(new Key("a"), register)));
  }
}
