package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;
import static io.trefoil.wire.proto.StabilizationProto.StabilizationMessage.COMPARED_FIELD_NUMBER;
import static io.trefoil.wire.proto.StabilizationProto.StabilizationMessage.COMPARED_MANY_FIELD_NUMBER;
import static io.trefoil.wire.proto.StabilizationProto.StabilizationMessage.COMPARE_FIELD_NUMBER;
import static io.trefoil.wire.proto.StabilizationProto.StabilizationMessage.COMPARE_MANY_FIELD_NUMBER;
import static io.trefoil.wire.proto.StabilizationProto.StabilizationMessage.EPOCH_MISMATCH_FIELD_NUMBER;
import static io.trefoil.wire.proto.StabilizationProto.StabilizationMessage.FETCH_FIELD_NUMBER;
import static io.trefoil.wire.proto.StabilizationProto.StabilizationMessage.NUMBER_FIELD_NUMBER;
import static io.trefoil.wire.proto.StabilizationProto.StabilizationMessage.PAGE_FIELD_NUMBER;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.register.protocol.KeyTotals;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compare;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.CompareMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compared;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.ComparedMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.EpochMismatch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fetch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fingerprint;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Page;
import io.trefoil.wire.proto.StabilizationProto;
import io.trefoil.wire.proto.StabilizationProto.CompareReplicas;
import io.trefoil.wire.proto.StabilizationProto.ComparedReplicas;
import io.trefoil.wire.proto.StabilizationProto.CopyEntry;
import io.trefoil.wire.proto.StabilizationProto.CopyPage;
import io.trefoil.wire.proto.StabilizationProto.FetchPage;
import io.trefoil.wire.proto.StabilizationProto.ReplicaFingerprint;
import io.trefoil.wire.proto.StorageProto;
import io.trefoil.wire.proto.StorageProto.SavedReplica;
import io.trefoil.wire.proto.StorageProto.SavedTotals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Encodes and decodes the messages by which a partition's voters compare and repair their
/// replicas.
public final class StabilizationCodec {

  private StabilizationCodec() {}

  /// Encodes the fields of a `StabilizationMessage`.
  public static void encode(ProtoWriter out, StabilizationMessage message) {
    out.varint(NUMBER_FIELD_NUMBER, message.number());
    switch (message) {
      case Compare compare -> encode(out, COMPARE_FIELD_NUMBER, compare);
      case Compared compared -> encode(out, COMPARED_FIELD_NUMBER, compared);
      case CompareMany request -> encode(out, COMPARE_MANY_FIELD_NUMBER, request);
      case ComparedMany answer -> encode(out, COMPARED_MANY_FIELD_NUMBER, answer);
      case Fetch fetch -> encode(out, FETCH_FIELD_NUMBER, fetch);
      case Page page -> encode(out, PAGE_FIELD_NUMBER, page);
      case EpochMismatch refusal -> encode(out, EPOCH_MISMATCH_FIELD_NUMBER, refusal);
    }
  }

  /// Decodes a message of the stabilization protocol.
  ///
  /// @throws UndecodableException if it is invalid, or of a kind that only a newer version knows
  public static StabilizationMessage decode(ProtoReader in) throws UndecodableException {
    long number = in.varint(NUMBER_FIELD_NUMBER);
    int field = in.oneof(COMPARE_FIELD_NUMBER, COMPARED_MANY_FIELD_NUMBER);
    return switch (field) {
      case COMPARE_FIELD_NUMBER -> compare(in.message(field), number);
      case COMPARED_FIELD_NUMBER -> compared(in.message(field), number);
      case COMPARE_MANY_FIELD_NUMBER -> compareMany(in.message(field), number);
      case COMPARED_MANY_FIELD_NUMBER -> comparedMany(in.message(field), number);
      case FETCH_FIELD_NUMBER -> fetch(in.message(field), number);
      case PAGE_FIELD_NUMBER -> page(in.message(field), number);
      case EPOCH_MISMATCH_FIELD_NUMBER -> epochMismatch(in.message(field), number);
      default -> throw UndecodableException.newer();
    };
  }

  private static void encode(ProtoWriter out, int field, Compare compare) {
    int message = out.begin(field);
    out.uint32(CompareReplicas.PARTITION_FIELD_NUMBER, compare.partition());
    out.varint(CompareReplicas.EPOCH_FIELD_NUMBER, compare.epoch());
    out.varint(CompareReplicas.RUN_FIELD_NUMBER, compare.run());
    out.fixed64s(CompareReplicas.SUMS_FIELD_NUMBER, compare.sums().toArray());
    ModelCodec.encode(out, CompareReplicas.FLOOR_FIELD_NUMBER, compare.floor());
    encodeKeys(out, CompareReplicas.WITHOUT_FIELD_NUMBER, compare.without());
    out.end(message);
  }

  private static Compare compare(ProtoReader in, long number) throws UndecodableException {
    return new Compare(
        number,
        ModelCodec.partition(in.uint32(CompareReplicas.PARTITION_FIELD_NUMBER)),
        ModelCodec.epoch(in.varint(CompareReplicas.EPOCH_FIELD_NUMBER)),
        ModelCodec.run(in.varint(CompareReplicas.RUN_FIELD_NUMBER)),
        sums(in.fixed64s(CompareReplicas.SUMS_FIELD_NUMBER)),
        ModelCodec.ballot(in.message(CompareReplicas.FLOOR_FIELD_NUMBER)),
        keys(in, CompareReplicas.WITHOUT_FIELD_NUMBER, StabilizationMessage.MAX_KEYS));
  }

  private static void encode(ProtoWriter out, int field, Compared compared) {
    int message = out.begin(field);
    out.varint(ComparedReplicas.RUN_FIELD_NUMBER, compared.run());
    out.fixed64s(ComparedReplicas.SUMS_FIELD_NUMBER, compared.sums().toArray());
    ModelCodec.encodeUnless(
        out, ComparedReplicas.FLOOR_FIELD_NUMBER, compared.floor(), Ballot.ZERO);
    encodeKeys(out, ComparedReplicas.SUSPECTS_FIELD_NUMBER, compared.suspects());
    out.end(message);
  }

  private static Compared compared(ProtoReader in, long number) throws UndecodableException {
    return new Compared(
        number,
        ModelCodec.run(in.varint(ComparedReplicas.RUN_FIELD_NUMBER)),
        sums(in.fixed64s(ComparedReplicas.SUMS_FIELD_NUMBER)),
        ModelCodec.ballot(in.message(ComparedReplicas.FLOOR_FIELD_NUMBER)),
        keys(in, ComparedReplicas.SUSPECTS_FIELD_NUMBER, StabilizationMessage.MAX_KEYS));
  }

  private static void encode(ProtoWriter out, int field, CompareMany request) {
    int message = out.begin(field);
    out.varint(StabilizationProto.CompareMany.RUN_FIELD_NUMBER, request.run());
    for (Fingerprint replica : request.replicas()) {
      int each = out.begin(StabilizationProto.CompareMany.REPLICAS_FIELD_NUMBER);
      out.uint32(ReplicaFingerprint.PARTITION_FIELD_NUMBER, replica.partition());
      out.varint(ReplicaFingerprint.EPOCH_FIELD_NUMBER, replica.epoch());
      out.fixed64(ReplicaFingerprint.HASH_FIELD_NUMBER, replica.hash());
      out.end(each);
    }
    out.end(message);
  }

  private static CompareMany compareMany(ProtoReader in, long number) throws UndecodableException {
    long run = ModelCodec.run(in.varint(StabilizationProto.CompareMany.RUN_FIELD_NUMBER));
    List<Fingerprint> replicas =
        in.repeated(
            StabilizationProto.CompareMany.REPLICAS_FIELD_NUMBER, StabilizationCodec::fingerprint);
    unless(replicas.size() <= StabilizationMessage.MAX_REPLICAS, "replicas");
    return new CompareMany(number, run, replicas);
  }

  private static Fingerprint fingerprint(ProtoReader in) throws UndecodableException {
    return new Fingerprint(
        ModelCodec.partition(in.uint32(ReplicaFingerprint.PARTITION_FIELD_NUMBER)),
        ModelCodec.epoch(in.varint(ReplicaFingerprint.EPOCH_FIELD_NUMBER)),
        in.fixed64(ReplicaFingerprint.HASH_FIELD_NUMBER));
  }

  private static void encode(ProtoWriter out, int field, ComparedMany answer) {
    int message = out.begin(field);
    out.varint(StabilizationProto.ComparedMany.RUN_FIELD_NUMBER, answer.run());
    out.uint32s(
        StabilizationProto.ComparedMany.EQUAL_FIELD_NUMBER, answer.equal(), Integer::intValue);
    out.end(message);
  }

  private static ComparedMany comparedMany(ProtoReader in, long number)
      throws UndecodableException {
    long run = ModelCodec.run(in.varint(StabilizationProto.ComparedMany.RUN_FIELD_NUMBER));
    int[] equal = in.uint32s(StabilizationProto.ComparedMany.EQUAL_FIELD_NUMBER);
    unless(equal.length <= StabilizationMessage.MAX_REPLICAS, "replicas");
    return new ComparedMany(number, run, ModelCodec.partitions(equal));
  }

  private static void encode(ProtoWriter out, int field, Fetch fetch) {
    int message = out.begin(field);
    out.uint32(FetchPage.PARTITION_FIELD_NUMBER, fetch.partition());
    out.varint(FetchPage.EPOCH_FIELD_NUMBER, fetch.epoch());
    out.fixed64(FetchPage.MASK_FIELD_NUMBER, fetch.mask());
    fetch.after().ifPresent(key -> out.key(FetchPage.AFTER_FIELD_NUMBER, key));
    encodeKeys(out, FetchPage.KEYS_FIELD_NUMBER, fetch.keys());
    out.end(message);
  }

  private static Fetch fetch(ProtoReader in, long number) throws UndecodableException {
    int partition = ModelCodec.partition(in.uint32(FetchPage.PARTITION_FIELD_NUMBER));
    long epoch = ModelCodec.epoch(in.varint(FetchPage.EPOCH_FIELD_NUMBER));
    long mask = in.fixed64(FetchPage.MASK_FIELD_NUMBER);
    unless(mask != 0, "mask");
    return new Fetch(
        number,
        partition,
        epoch,
        mask,
        ModelCodec.optionalKey(in, FetchPage.AFTER_FIELD_NUMBER),
        keys(in, FetchPage.KEYS_FIELD_NUMBER, StabilizationMessage.MAX_KEYS));
  }

  private static void encode(ProtoWriter out, int field, Page page) {
    int message = out.begin(field);
    page.after().ifPresent(key -> out.key(CopyPage.AFTER_FIELD_NUMBER, key));
    for (StoredRegister entry : page.entries()) {
      if (entry.register().record().isPresent()) {
        encode(out, CopyPage.ENTRIES_FIELD_NUMBER, entry);
      }
    }
    page.next().ifPresent(key -> out.key(CopyPage.NEXT_FIELD_NUMBER, key));
    ModelCodec.encodeUnless(out, CopyPage.FLOOR_FIELD_NUMBER, page.floor(), Ballot.ZERO);
    for (StoredRegister entry : page.entries()) {
      if (entry.register().record().isEmpty()) {
        encode(out, CopyPage.PROMISES_FIELD_NUMBER, entry);
      }
    }
    out.bool(CopyPage.IS_IDLE_FIELD_NUMBER, page.isIdle());
    out.end(message);
  }

  private static Page page(ProtoReader in, long number) throws UndecodableException {
    Optional<Key> after = ModelCodec.optionalKey(in, CopyPage.AFTER_FIELD_NUMBER);
    var entries =
        new ArrayList<>(in.repeated(CopyPage.ENTRIES_FIELD_NUMBER, StabilizationCodec::entry));
    Optional<Key> next = ModelCodec.optionalKey(in, CopyPage.NEXT_FIELD_NUMBER);
    Ballot floor = ModelCodec.ballot(in.message(CopyPage.FLOOR_FIELD_NUMBER));
    entries.addAll(in.repeated(CopyPage.PROMISES_FIELD_NUMBER, StabilizationCodec::promise));
    entries.sort(Comparator.comparing(StoredRegister::key));
    return new Page(number, after, entries, next, floor, in.bool(CopyPage.IS_IDLE_FIELD_NUMBER));
  }

  private static void encode(ProtoWriter out, int field, StoredRegister entry) {
    int message = out.begin(field);
    Register register = entry.register();
    out.key(CopyEntry.KEY_FIELD_NUMBER, entry.key());
    ModelCodec.encodeUnless(out, CopyEntry.ACCEPTED_FIELD_NUMBER, register.accepted(), Ballot.ZERO);
    RecordCodec.encode(out, CopyEntry.RECORD_FIELD_NUMBER, register);
    ModelCodec.encodeUnless(
        out, CopyEntry.PROMISED_FIELD_NUMBER, register.promised(), register.accepted());
    out.end(message);
  }

  private static StoredRegister entry(ProtoReader in) throws UndecodableException {
    Key key = in.key(CopyEntry.KEY_FIELD_NUMBER);
    Ballot accepted = ModelCodec.drawn(in.message(CopyEntry.ACCEPTED_FIELD_NUMBER));
    Register register = RecordCodec.accepting(in.message(CopyEntry.RECORD_FIELD_NUMBER), accepted);
    Ballot promised = accepted.max(ModelCodec.ballot(in.message(CopyEntry.PROMISED_FIELD_NUMBER)));
    return new StoredRegister(key, register.promising(promised));
  }

  private static StoredRegister promise(ProtoReader in) throws UndecodableException {
    Key key = in.key(CopyEntry.KEY_FIELD_NUMBER);
    unless(
        !in.has(CopyEntry.ACCEPTED_FIELD_NUMBER) && !in.has(CopyEntry.RECORD_FIELD_NUMBER),
        "record");
    Ballot promised = ModelCodec.drawn(in.message(CopyEntry.PROMISED_FIELD_NUMBER));
    return new StoredRegister(key, Register.EMPTY.promising(promised));
  }

  private static void encode(ProtoWriter out, int field, EpochMismatch refusal) {
    int message = out.begin(field);
    out.varint(StabilizationProto.EpochMismatch.EPOCH_FIELD_NUMBER, refusal.epoch());
    out.end(message);
  }

  private static EpochMismatch epochMismatch(ProtoReader in, long number)
      throws UndecodableException {
    return new EpochMismatch(
        number, ModelCodec.epoch(in.varint(StabilizationProto.EpochMismatch.EPOCH_FIELD_NUMBER)));
  }

  /// Encodes the fields of what a clean stop saves.
  public static void encode(ProtoWriter out, SavedReplicas saved) {
    out.varint(StorageProto.SavedReplicas.RUN_FIELD_NUMBER, saved.run());
    out.signed(StorageProto.SavedReplicas.LAST_SCRUBBED_FIELD_NUMBER, saved.lastScrubbed());
    for (SavedReplicas.Entry replica : saved.replicas()) {
      int each = out.begin(StorageProto.SavedReplicas.REPLICAS_FIELD_NUMBER);
      out.uint32(SavedReplica.PARTITION_FIELD_NUMBER, replica.partition());
      out.varint(SavedReplica.EPOCH_FIELD_NUMBER, replica.epoch());
      out.fixed64s(SavedReplica.SUMS_FIELD_NUMBER, replica.sums().toArray());
      out.varint(SavedReplica.KEYS_FIELD_NUMBER, replica.keys());
      out.varint(SavedReplica.BYTES_FIELD_NUMBER, replica.bytes());
      encodeKeys(out, SavedReplica.SUSPECTS_FIELD_NUMBER, replica.suspects());
      out.varint(SavedReplica.LOOSE_FIELD_NUMBER, replica.loose());
      int totals = out.begin(SavedReplica.TOTALS_FIELD_NUMBER);
      out.varint(SavedTotals.KEYS_FIELD_NUMBER, replica.totals().keys());
      out.varint(SavedTotals.BYTES_FIELD_NUMBER, replica.totals().bytes());
      out.varint(SavedTotals.LOCKS_FIELD_NUMBER, replica.totals().locks());
      out.end(totals);
      out.end(each);
    }
  }

  /// Decodes what a clean stop has saved.
  public static SavedReplicas saved(ProtoReader in) throws UndecodableException {
    return new SavedReplicas(
        in.varint(StorageProto.SavedReplicas.RUN_FIELD_NUMBER),
        in.sint32(StorageProto.SavedReplicas.LAST_SCRUBBED_FIELD_NUMBER),
        in
            .repeated(
                StorageProto.SavedReplicas.REPLICAS_FIELD_NUMBER, StabilizationCodec::savedReplica)
            .stream()
            .flatMap(Optional::stream)
            .toList());
  }

  /// Empty if an older release has saved it. Its totals are unknown, not zero.
  private static Optional<SavedReplicas.Entry> savedReplica(ProtoReader in)
      throws UndecodableException {
    int partition = ModelCodec.partition(in.uint32(SavedReplica.PARTITION_FIELD_NUMBER));
    long epoch = ModelCodec.epoch(in.varint(SavedReplica.EPOCH_FIELD_NUMBER));
    BucketSums sums = sums(in.fixed64s(SavedReplica.SUMS_FIELD_NUMBER));
    long keys = in.varint(SavedReplica.KEYS_FIELD_NUMBER);
    long bytes = in.varint(SavedReplica.BYTES_FIELD_NUMBER);
    List<Key> suspects = keys(in, SavedReplica.SUSPECTS_FIELD_NUMBER, Integer.MAX_VALUE);
    long loose = in.varint(SavedReplica.LOOSE_FIELD_NUMBER);
    return in.optional(SavedReplica.TOTALS_FIELD_NUMBER, StabilizationCodec::totals)
        .map(
            totals ->
                new SavedReplicas.Entry(
                    partition, epoch, sums, loose, totals, keys, bytes, suspects));
  }

  private static KeyTotals totals(ProtoReader in) throws UndecodableException {
    return new KeyTotals(
        in.varint(SavedTotals.KEYS_FIELD_NUMBER),
        in.varint(SavedTotals.BYTES_FIELD_NUMBER),
        in.varint(SavedTotals.LOCKS_FIELD_NUMBER));
  }

  private static void encodeKeys(ProtoWriter out, int field, List<Key> keys) {
    keys.forEach(key -> out.key(field, key));
  }

  static List<Key> keys(ProtoReader in, int field, int maxCount) throws UndecodableException {
    List<Key> keys = new ArrayList<>();
    while (in.has(field)) {
      unless(keys.size() < maxCount, "keys");
      keys.add(in.key(field));
    }
    return keys;
  }

  private static BucketSums sums(long... wire) throws UndecodableException {
    unless(wire.length == BucketSums.BUCKETS, "sums");
    return BucketSums.of(wire);
  }
}
