package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.wire.proto.ModelProto;
import io.trefoil.wire.proto.StorageProto;
import java.util.Optional;

/// Encodes and decodes records and registers, for the network and the disk. A record always comes
/// after the ballot under which it was accepted. That is usually its version, which is then left
/// out.
public final class RecordCodec {

  private RecordCodec() {}

  /// Encodes a record without its dedup state, if there is a record.
  static void encode(ProtoWriter out, int field, Optional<Record> record, Ballot accepted) {
    if (record.isPresent()) {
      encode(out, field, record.get(), Optional.empty(), accepted);
    }
  }

  /// Encodes the record and the dedup state of a register; nothing if it has no record.
  static void encode(ProtoWriter out, int field, Register register) {
    if (register.record().isPresent()) {
      encode(
          out,
          field,
          register.record().get(),
          Optional.of(register.dedupState()),
          register.accepted());
    }
  }

  private static void encode(
      ProtoWriter out, int field, Record record, Optional<DedupState> dedupState, Ballot accepted) {
    int message = out.begin(field);
    ModelCodec.encodeUnless(
        out, ModelProto.Record.VERSION_FIELD_NUMBER, record.version().ballot(), accepted);
    if (record.value().isPresent()) {
      ModelCodec.encode(out, ModelProto.Record.VALUE_FIELD_NUMBER, record.value().get());
    }
    out.varint(ModelProto.Record.EXPIRES_AT_MILLIS_FIELD_NUMBER, record.expiresAtMillis());
    if (dedupState.isPresent()) {
      DedupStateCodec.encode(
          out, ModelProto.Record.DEDUP_STATE_FIELD_NUMBER, dedupState.get(), accepted);
    }
    if (record.base().isPresent()) {
      ModelCodec.encode(out, ModelProto.Record.BASE_FIELD_NUMBER, record.base().get().ballot());
    }
    if (record.lock().isPresent()) {
      TransactionCodec.encode(out, ModelProto.Record.LOCK_FIELD_NUMBER, record.lock().get());
    }
    out.end(message);
  }

  /// Decodes a record that needs no dedup state, and may have been left out.
  static Optional<Record> record(ProtoReader in, int field, Ballot accepted)
      throws UndecodableException {
    return in.has(field) ? decode(in.message(field), accepted, false).record() : Optional.empty();
  }

  /// Decodes a record with its dedup state, as the register that has accepted them.
  static Register accepting(ProtoReader in, Ballot accepted) throws UndecodableException {
    return decode(in, accepted, !accepted.equals(Ballot.ZERO));
  }

  private static Register decode(ProtoReader in, Ballot accepted, boolean needsDedupState)
      throws UndecodableException {
    Optional<Version> version =
        in.optional(ModelProto.Record.VERSION_FIELD_NUMBER, ModelCodec::version);
    Optional<Value> value = in.optional(ModelProto.Record.VALUE_FIELD_NUMBER, ModelCodec::value);
    long expiresAtMillis = in.varint(ModelProto.Record.EXPIRES_AT_MILLIS_FIELD_NUMBER);
    unless(expiresAtMillis >= 0, "expiry");
    unless(in.has(ModelProto.Record.DEDUP_STATE_FIELD_NUMBER) || !needsDedupState, "record");
    DedupState dedupState =
        DedupStateCodec.dedupState(
            in.message(ModelProto.Record.DEDUP_STATE_FIELD_NUMBER), accepted);
    Optional<Version> base = in.optional(ModelProto.Record.BASE_FIELD_NUMBER, ModelCodec::version);
    Optional<KeyLock> lock =
        in.optional(ModelProto.Record.LOCK_FIELD_NUMBER, TransactionCodec::lock);
    var record =
        new Record(version.orElse(new Version(accepted)), value, expiresAtMillis, base, lock);
    return Register.accepting(accepted, record, dedupState);
  }

  /// Encodes a register as it is stored.
  public static void encode(ProtoWriter out, Register register) {
    ModelCodec.encodeUnless(
        out,
        StorageProto.StoredRegister.PROMISED_FIELD_NUMBER,
        register.promised(),
        register.accepted());
    ModelCodec.encode(out, StorageProto.StoredRegister.ACCEPTED_FIELD_NUMBER, register.accepted());
    encode(out, StorageProto.StoredRegister.RECORD_FIELD_NUMBER, register);
  }

  /// Decodes a stored register.
  public static Register register(ProtoReader in) throws UndecodableException {
    Optional<Ballot> promise =
        in.optional(StorageProto.StoredRegister.PROMISED_FIELD_NUMBER, ModelCodec::ballot);
    Ballot accepted =
        ModelCodec.ballot(in.message(StorageProto.StoredRegister.ACCEPTED_FIELD_NUMBER));
    Ballot promised = promise.orElse(accepted);
    unless(!accepted.above(promised), "the promise is below the accepted ballot");
    if (!in.has(StorageProto.StoredRegister.RECORD_FIELD_NUMBER)) {
      unless(accepted.equals(Ballot.ZERO), "record");
      return Register.EMPTY.promising(promised);
    }
    return accepting(in.message(StorageProto.StoredRegister.RECORD_FIELD_NUMBER), accepted)
        .promising(promised);
  }
}
