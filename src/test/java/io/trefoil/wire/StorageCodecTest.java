package io.trefoil.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.map.protocol.MapWrite.GenesisVote;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.register.protocol.KeyTotals;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import io.trefoil.wire.codec.UnreadableStateException;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.proto.ModelProto;
import io.trefoil.wire.proto.StorageProto;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StorageCodecTest {

  private static final Ballot LOW = new Ballot(1, new HybridTimestamp(5), new NodeId(1), 1);
  private static final Ballot HIGH = new Ballot(1, new HybridTimestamp(6), new NodeId(1), 2);

  @Test
  void aRegisterComesBackAsItWas() throws UnreadableStateException {
    var values = new RandomValues(1);
    for (int i = 0; i < 2_000; i++) {
      Register register = values.register();

      assertEquals(register, StorageCodec.decodeRegister(StorageCodec.encode(register)));
    }
    assertEquals(Register.EMPTY, StorageCodec.decodeRegister(StorageCodec.encode(Register.EMPTY)));
  }

  @Test
  void whatIsRememberedOfANodeComesBackAsItWas() throws UnreadableStateException {
    var values = new RandomValues(2);
    for (int i = 0; i < 200; i++) {
      var store = new MapWrite.Remembered(values.node(), values.address(), values.store());

      assertEquals(store, StorageCodec.decodeRemembered(StorageCodec.encode(store)));
    }
  }

  @Test
  void whatAStopSavesComesBackAsItWas() throws UnreadableStateException {
    var values = new RandomValues(3);
    long[] sums = new long[BucketSums.BUCKETS];
    Arrays.setAll(sums, _ -> values.bits());
    var replica =
        new SavedReplicas.Entry(
            2, 3, BucketSums.of(sums), 6, new KeyTotals(7, 8, 9), 4, 5, List.of(values.key()));
    var saved = new SavedReplicas(6, -1, List.of(replica));

    assertEquals(saved, StorageCodec.decodeSaved(StorageCodec.encode(saved)));
  }

  @Test
  void checksumsThatWereSavedWithoutTotalsAreUnknown() throws UnreadableStateException {
    var replica =
        StorageProto.SavedReplica.newBuilder()
            .setEpoch(1)
            .addAllSums(Collections.nCopies(BucketSums.BUCKETS, 1L));
    byte[] message =
        StorageProto.SavedReplicas.newBuilder()
            .setRun(6)
            .addReplicas(replica)
            .build()
            .toByteArray();
    byte[] stored = new byte[1 + message.length];
    stored[0] = StorageCodec.encode(new SavedReplicas(6, 0, List.of()))[0];
    System.arraycopy(message, 0, stored, 1, message.length);

    assertEquals(new SavedReplicas(6, 0, List.of()), StorageCodec.decodeSaved(stored));
  }

  @Test
  void aRecordWithoutItsDedupStateIsUnreadable() {
    var ballot = ModelProto.Ballot.newBuilder().setEpoch(1).setNode(1);
    var record = ModelProto.Record.newBuilder().setVersion(ballot);
    byte[] message =
        StorageProto.StoredRegister.newBuilder()
            .setAccepted(ballot)
            .setRecord(record)
            .build()
            .toByteArray();
    byte[] bytes = new byte[message.length + 1];
    bytes[0] = StorageCodec.FORMAT;
    System.arraycopy(message, 0, bytes, 1, message.length);

    assertThrows(UnreadableStateException.class, () -> StorageCodec.decodeRegister(bytes));
  }

  @Test
  void theLongestValueComesBackAsItWas() throws UnreadableStateException {
    var bytes = new byte[WireLimits.VALUE_BYTES];
    new Random(1).nextBytes(bytes);
    Register register = Register.accepting(LOW, Record.of(new Version(LOW), Value.of(bytes)));

    assertEquals(register, StorageCodec.decodeRegister(StorageCodec.encode(register)));
  }

  @Test
  void aVoteAndAMapComeBackAsTheyWere() throws UnreadableStateException {
    var values = new RandomValues(2);
    for (int i = 0; i < 200; i++) {
      var vote = new GenesisVote(values.mapBallot(), values.mapBallot(), values.maybe(values::map));
      ClusterMap map = values.map();

      assertEquals(vote, StorageCodec.decodeVote(StorageCodec.encode(vote)));
      assertEquals(map, StorageCodec.decodeMap(StorageCodec.encode(map)));
    }
  }

  @Test
  void anotherFormatIsNamed() {
    byte[] bytes = StorageCodec.encode(Register.EMPTY);
    bytes[0] = 2;

    var unreadable =
        assertThrows(UnreadableStateException.class, () -> StorageCodec.decodeRegister(bytes));
    assertEquals("a register on disk has format 2; this version reads 1", unreadable.getMessage());
  }

  @Test
  void aPromiseBelowTheAcceptedBallotIsNoRegister() {
    Record record = Record.tombstone(new Version(HIGH));
    byte[] bytes = StorageCodec.encode(Register.accepting(HIGH, record).promising(LOW));

    assertThrows(UnreadableStateException.class, () -> StorageCodec.decodeRegister(bytes));
  }

  @Test
  void damagedBytesAreReadOrRefusedAndNothingElse() {
    var values = new RandomValues(3);
    var random = new Random(3);
    int refused = 0;
    for (int i = 0; i < 2_000; i++) {
      byte[] bytes = StorageCodec.encode(Register.accepting(LOW, values.record()));
      byte[] damaged = Arrays.copyOf(bytes, random.nextInt(bytes.length));
      try {
        StorageCodec.decodeRegister(damaged);
      } catch (UnreadableStateException _) {
        refused++;
      }
    }
    assertTrue(refused > 1_000);
  }
}
