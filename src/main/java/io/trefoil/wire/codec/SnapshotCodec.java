package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.CHECKSUMS_FIELD_NUMBER;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.CLOSE_FIELD_NUMBER;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.DIGEST_FIELD_NUMBER;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.DROP_FIELD_NUMBER;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.FETCH_FIELD_NUMBER;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.GONE_FIELD_NUMBER;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.KEEP_FIELD_NUMBER;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.KEPT_FIELD_NUMBER;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.LOCATED_FIELD_NUMBER;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.LOCATE_FIELD_NUMBER;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.NUMBER_FIELD_NUMBER;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.PAUSED_FIELD_NUMBER;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.PAUSE_FIELD_NUMBER;
import static io.trefoil.wire.proto.SnapshotProto.SnapshotMessage.RECORDS_FIELD_NUMBER;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.snapshot.protocol.SnapshotMessage;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Checksums;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.CloseSnapshot;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Digest;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Drop;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.FetchRecords;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Gone;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Keep;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Kept;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Locate;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Located;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Pause;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Paused;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Records;
import io.trefoil.core.snapshot.protocol.SnapshotPart;
import io.trefoil.wire.proto.SnapshotProto.FetchPart;
import io.trefoil.wire.proto.SnapshotProto.LocateParts;
import io.trefoil.wire.proto.SnapshotProto.PartChecksums;
import io.trefoil.wire.proto.SnapshotProto.PartDigest;
import io.trefoil.wire.proto.SnapshotProto.PartEntry;
import io.trefoil.wire.proto.SnapshotProto.PartNumber;
import io.trefoil.wire.proto.SnapshotProto.PartPage;
import io.trefoil.wire.proto.SnapshotProto.PartPlace;
import io.trefoil.wire.proto.SnapshotProto.PartsLocated;
import io.trefoil.wire.proto.SnapshotProto.PauseVotes;
import io.trefoil.wire.proto.SnapshotProto.VotesPaused;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Encodes and decodes the messages of snapshots.
public final class SnapshotCodec {

  private SnapshotCodec() {}

  /// Encodes the fields of a `SnapshotMessage`.
  public static void encode(ProtoWriter out, SnapshotMessage message) {
    out.varint(NUMBER_FIELD_NUMBER, message.number());
    int body = out.begin(fieldOf(message));
    switch (message) {
      case Pause(_, long epoch) -> out.varint(PauseVotes.EPOCH_FIELD_NUMBER, epoch);
      case Paused paused -> write(out, paused);
      case Keep(_, long part) -> out.varint(PartNumber.PART_FIELD_NUMBER, part);
      case Drop(_, long part) -> out.varint(PartNumber.PART_FIELD_NUMBER, part);
      case Locate(_, long snapshot, int partition) -> {
        out.varint(LocateParts.SNAPSHOT_FIELD_NUMBER, snapshot);
        out.uint32(LocateParts.PARTITION_FIELD_NUMBER, partition);
      }
      case Located located -> write(out, located);
      case FetchRecords(_, var selection, boolean isForDigest) -> {
        write(out, selection);
        out.bool(FetchPart.FOR_DIGEST_FIELD_NUMBER, isForDigest);
      }
      case Digest(_, long hash, Optional<Key> end) -> {
        out.fixed64(PartDigest.HASH_FIELD_NUMBER, hash);
        end.ifPresent(key -> out.key(PartDigest.END_FIELD_NUMBER, key));
      }
      case Records records -> write(out, records);
      case Checksums checksums -> write(out, checksums);
      case Kept _, CloseSnapshot _, Gone _ -> {
        // These have only their number.
      }
    }
    out.end(body);
  }

  private static int fieldOf(SnapshotMessage message) {
    return switch (message) {
      case Pause _ -> PAUSE_FIELD_NUMBER;
      case Paused _ -> PAUSED_FIELD_NUMBER;
      case Keep _ -> KEEP_FIELD_NUMBER;
      case Kept _ -> KEPT_FIELD_NUMBER;
      case Drop _ -> DROP_FIELD_NUMBER;
      case Locate _ -> LOCATE_FIELD_NUMBER;
      case Located _ -> LOCATED_FIELD_NUMBER;
      case FetchRecords _ -> FETCH_FIELD_NUMBER;
      case Records _ -> RECORDS_FIELD_NUMBER;
      case Digest _ -> DIGEST_FIELD_NUMBER;
      case CloseSnapshot _ -> CLOSE_FIELD_NUMBER;
      case Gone _ -> GONE_FIELD_NUMBER;
      case Checksums _ -> CHECKSUMS_FIELD_NUMBER;
    };
  }

  /// Decodes a message of the snapshot protocol.
  ///
  /// @throws UndecodableException if it is invalid, or of a kind that only a newer version knows
  public static SnapshotMessage decode(ProtoReader in) throws UndecodableException {
    long number = in.varint(NUMBER_FIELD_NUMBER);
    int field = in.oneof(PAUSE_FIELD_NUMBER, CHECKSUMS_FIELD_NUMBER);
    ProtoReader body = in.message(field);
    return switch (field) {
      case PAUSE_FIELD_NUMBER ->
          new Pause(number, ModelCodec.epoch(body.varint(PauseVotes.EPOCH_FIELD_NUMBER)));
      case PAUSED_FIELD_NUMBER -> paused(body, number);
      case KEEP_FIELD_NUMBER -> new Keep(number, body.varint(PartNumber.PART_FIELD_NUMBER));
      case KEPT_FIELD_NUMBER -> new Kept(number);
      case DROP_FIELD_NUMBER -> new Drop(number, body.varint(PartNumber.PART_FIELD_NUMBER));
      case LOCATE_FIELD_NUMBER ->
          new Locate(
              number,
              body.varint(LocateParts.SNAPSHOT_FIELD_NUMBER),
              ModelCodec.partition(body.uint32(LocateParts.PARTITION_FIELD_NUMBER)));
      case LOCATED_FIELD_NUMBER -> located(body, number);
      case FETCH_FIELD_NUMBER ->
          new FetchRecords(number, selection(body), body.bool(FetchPart.FOR_DIGEST_FIELD_NUMBER));
      case DIGEST_FIELD_NUMBER ->
          new Digest(
              number,
              body.fixed64(PartDigest.HASH_FIELD_NUMBER),
              ModelCodec.optionalKey(body, PartDigest.END_FIELD_NUMBER));
      case RECORDS_FIELD_NUMBER ->
          new Records(
              number,
              body.repeated(PartPage.ENTRIES_FIELD_NUMBER, SnapshotCodec::entry),
              ModelCodec.optionalKey(body, PartPage.END_FIELD_NUMBER));
      case CLOSE_FIELD_NUMBER -> new CloseSnapshot(number);
      case CHECKSUMS_FIELD_NUMBER -> checksums(body, number);
      case GONE_FIELD_NUMBER -> new Gone(number);
      default -> throw UndecodableException.newer();
    };
  }

  private static void write(ProtoWriter out, Paused paused) {
    out.varint(VotesPaused.PART_FIELD_NUMBER, paused.part());
    out.varint(VotesPaused.WALL_MILLIS_FIELD_NUMBER, paused.wallMillis());
    out.uint32s(VotesPaused.DAMAGED_FIELD_NUMBER, paused.damaged(), Integer::intValue);
  }

  private static Paused paused(ProtoReader in, long number) throws UndecodableException {
    return new Paused(
        number,
        in.varint(VotesPaused.PART_FIELD_NUMBER),
        ModelCodec.millis(in.varint(VotesPaused.WALL_MILLIS_FIELD_NUMBER)),
        ModelCodec.partitions(in.uint32s(VotesPaused.DAMAGED_FIELD_NUMBER)));
  }

  private static void write(ProtoWriter out, Checksums checksums) {
    Map<Integer, Long> hashes = checksums.hashes();
    out.varint(PartChecksums.PART_FIELD_NUMBER, checksums.part());
    out.uint32s(
        PartChecksums.PARTITIONS_FIELD_NUMBER, List.copyOf(hashes.keySet()), Integer::intValue);
    out.fixed64s(
        PartChecksums.HASHES_FIELD_NUMBER,
        hashes.values().stream().mapToLong(Long::longValue).toArray());
  }

  private static Checksums checksums(ProtoReader in, long number) throws UndecodableException {
    long part = in.varint(PartChecksums.PART_FIELD_NUMBER);
    List<Integer> partitions =
        ModelCodec.partitions(in.uint32s(PartChecksums.PARTITIONS_FIELD_NUMBER));
    long[] values = in.fixed64s(PartChecksums.HASHES_FIELD_NUMBER);
    unless(values.length == partitions.size(), "hashes");
    Map<Integer, Long> hashes = new LinkedHashMap<>();
    for (int i = 0; i < values.length; i++) {
      hashes.put(partitions.get(i), values[i]);
    }
    return new Checksums(number, part, hashes);
  }

  private static void write(ProtoWriter out, Located located) {
    out.varint(PartsLocated.WALL_MILLIS_FIELD_NUMBER, located.wallMillis());
    for (SnapshotPart part : located.parts()) {
      int each = out.begin(PartsLocated.PARTS_FIELD_NUMBER);
      out.fixed64(PartPlace.HOLDER_FIELD_NUMBER, part.holder().bits());
      out.varint(PartPlace.PART_FIELD_NUMBER, part.number());
      out.end(each);
    }
    out.bool(PartsLocated.ARE_EQUAL_FIELD_NUMBER, located.areEqual());
  }

  private static Located located(ProtoReader in, long number) throws UndecodableException {
    long wallMillis = ModelCodec.millis(in.varint(PartsLocated.WALL_MILLIS_FIELD_NUMBER));
    List<SnapshotPart> parts = in.repeated(PartsLocated.PARTS_FIELD_NUMBER, SnapshotCodec::part);
    unless(!parts.isEmpty(), "parts");
    return new Located(number, wallMillis, parts, in.bool(PartsLocated.ARE_EQUAL_FIELD_NUMBER));
  }

  private static SnapshotPart part(ProtoReader in) throws UndecodableException {
    return new SnapshotPart(
        ModelCodec.node(in.fixed64(PartPlace.HOLDER_FIELD_NUMBER)),
        in.varint(PartPlace.PART_FIELD_NUMBER));
  }

  private static void write(ProtoWriter out, Selection.InSnapshot selection) {
    out.varint(FetchPart.PART_FIELD_NUMBER, selection.part());
    out.uint32(FetchPart.PARTITION_FIELD_NUMBER, selection.partition());
    if (!selection.prefix().isEmpty()) {
      out.string(FetchPart.PREFIX_FIELD_NUMBER, selection.prefix());
    }
    selection.after().ifPresent(key -> out.key(FetchPart.AFTER_FIELD_NUMBER, key));
    out.uint32(FetchPart.MOST_FIELD_NUMBER, selection.most());
  }

  private static Selection.InSnapshot selection(ProtoReader in) throws UndecodableException {
    var selection =
        new Selection.InSnapshot(
            in.varint(FetchPart.PART_FIELD_NUMBER),
            ModelCodec.partition(in.uint32(FetchPart.PARTITION_FIELD_NUMBER)),
            ModelCodec.optionalKey(in, FetchPart.PREFIX_FIELD_NUMBER).map(Key::text).orElse(""),
            ModelCodec.optionalKey(in, FetchPart.AFTER_FIELD_NUMBER),
            in.uint32(FetchPart.MOST_FIELD_NUMBER));
    unless(selection.most() > 0 && selection.most() <= Selection.InSnapshot.MAX_REGISTERS, "most");
    return selection;
  }

  private static void write(ProtoWriter out, Records records) {
    for (StoredRegister stored : records.registers()) {
      int each = out.begin(PartPage.ENTRIES_FIELD_NUMBER);
      Register register = stored.register();
      out.key(PartEntry.KEY_FIELD_NUMBER, stored.key());
      ModelCodec.encode(out, PartEntry.ACCEPTED_FIELD_NUMBER, register.accepted());
      RecordCodec.encode(
          out, PartEntry.RECORD_FIELD_NUMBER, register.record(), register.accepted());
      out.end(each);
    }
    records.end().ifPresent(key -> out.key(PartPage.END_FIELD_NUMBER, key));
  }

  private static StoredRegister entry(ProtoReader in) throws UndecodableException {
    Key key = in.key(PartEntry.KEY_FIELD_NUMBER);
    Ballot accepted = ModelCodec.drawn(in.message(PartEntry.ACCEPTED_FIELD_NUMBER));
    Optional<Record> record = RecordCodec.record(in, PartEntry.RECORD_FIELD_NUMBER, accepted);
    unless(record.isPresent(), "record");
    return new StoredRegister(key, Register.accepting(accepted, record.get()));
  }
}
