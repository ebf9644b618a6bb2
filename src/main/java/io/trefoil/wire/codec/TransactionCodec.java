package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Stage;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.wire.proto.ModelProto;
import io.trefoil.wire.proto.RegisterProto;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Encodes and decodes the locks, steps and messages of transactions.
final class TransactionCodec {
  private TransactionCodec() {}

  private static void encode(ProtoWriter out, int field, TransactionId id) {
    int message = out.begin(field);
    out.varint(ModelProto.TransactionId.SINCE_MILLIS_FIELD_NUMBER, id.sinceMillis());
    out.fixed64(ModelProto.TransactionId.COORDINATOR_FIELD_NUMBER, id.coordinator().bits());
    out.varint(ModelProto.TransactionId.ATTEMPT_FIELD_NUMBER, id.attempt());
    out.end(message);
  }

  private static TransactionId transactionId(ProtoReader in) throws UndecodableException {
    return new TransactionId(
        ModelCodec.millis(in.varint(ModelProto.TransactionId.SINCE_MILLIS_FIELD_NUMBER)),
        ModelCodec.node(in.fixed64(ModelProto.TransactionId.COORDINATOR_FIELD_NUMBER)),
        in.varint(ModelProto.TransactionId.ATTEMPT_FIELD_NUMBER));
  }

  private static void encode(ProtoWriter out, int field, LockId id) {
    int message = out.begin(field);
    out.key(ModelProto.LockId.KEY_FIELD_NUMBER, id.key());
    ModelCodec.encode(out, ModelProto.LockId.VERSION_FIELD_NUMBER, id.version().ballot());
    out.end(message);
  }

  private static LockId lockId(ProtoReader in) throws UndecodableException {
    return new LockId(
        in.key(ModelProto.LockId.KEY_FIELD_NUMBER),
        new Version(ModelCodec.drawn(in.message(ModelProto.LockId.VERSION_FIELD_NUMBER))));
  }

  static void encode(ProtoWriter out, int field, KeyLock lock) {
    int message = out.begin(field);
    encode(out, ModelProto.KeyLock.OWNER_FIELD_NUMBER, lock.owner());
    ModelCodec.encode(out, ModelProto.KeyLock.VERSION_FIELD_NUMBER, lock.version().ballot());
    lock.primary()
        .ifPresent(primary -> encode(out, ModelProto.KeyLock.PRIMARY_FIELD_NUMBER, primary));
    lock.decision().forEach(write -> encode(out, ModelProto.KeyLock.DECISION_FIELD_NUMBER, write));
    lock.stage().ifPresent(stage -> encode(out, ModelProto.KeyLock.STAGE_FIELD_NUMBER, stage));
    out.end(message);
  }

  static KeyLock lock(ProtoReader in) throws UndecodableException {
    return new KeyLock(
        transactionId(in.message(ModelProto.KeyLock.OWNER_FIELD_NUMBER)),
        new Version(ModelCodec.drawn(in.message(ModelProto.KeyLock.VERSION_FIELD_NUMBER))),
        in.optional(ModelProto.KeyLock.PRIMARY_FIELD_NUMBER, TransactionCodec::lockId),
        in.repeated(ModelProto.KeyLock.DECISION_FIELD_NUMBER, TransactionCodec::write),
        in.optional(ModelProto.KeyLock.STAGE_FIELD_NUMBER, TransactionCodec::stage));
  }

  private static void encode(ProtoWriter out, int field, Stage stage) {
    int message = out.begin(field);
    out.key(ModelProto.Stage.PRIMARY_FIELD_NUMBER, stage.primary());
    out.varint(ModelProto.Stage.UNTIL_MILLIS_FIELD_NUMBER, stage.untilMillis());
    stage.others().forEach(key -> out.key(ModelProto.Stage.OTHERS_FIELD_NUMBER, key));
    stage.write().ifPresent(record -> encode(out, ModelProto.Stage.WRITE_FIELD_NUMBER, record));
    DedupStateCodec.encodeOutcomes(
        out, ModelProto.Stage.OUTCOMES_FIELD_NUMBER, stage.outcomes(), Ballot.ZERO);
    out.bool(ModelProto.Stage.IS_PINNED_FIELD_NUMBER, stage.isPinned());
    out.end(message);
  }

  private static Stage stage(ProtoReader in) throws UndecodableException {
    Key primary = in.key(ModelProto.Stage.PRIMARY_FIELD_NUMBER);
    long untilMillis = ModelCodec.millis(in.varint(ModelProto.Stage.UNTIL_MILLIS_FIELD_NUMBER));
    List<Key> others = new ArrayList<>();
    while (in.has(ModelProto.Stage.OTHERS_FIELD_NUMBER)) {
      others.add(in.key(ModelProto.Stage.OTHERS_FIELD_NUMBER));
    }
    return new Stage(
        primary,
        untilMillis,
        List.copyOf(others),
        in.optional(ModelProto.Stage.WRITE_FIELD_NUMBER, TransactionCodec::plainRecord),
        DedupStateCodec.outcomes(in, ModelProto.Stage.OUTCOMES_FIELD_NUMBER, Ballot.ZERO),
        in.bool(ModelProto.Stage.IS_PINNED_FIELD_NUMBER));
  }

  private static void encode(ProtoWriter out, int field, DecidedWrite write) {
    int message = out.begin(field);
    encode(out, ModelProto.DecidedWrite.LOCK_FIELD_NUMBER, write.lock());
    write
        .record()
        .ifPresent(record -> encode(out, ModelProto.DecidedWrite.RECORD_FIELD_NUMBER, record));
    DedupStateCodec.encodeOutcomes(
        out, ModelProto.DecidedWrite.OUTCOMES_FIELD_NUMBER, write.outcomes(), Ballot.ZERO);
    out.end(message);
  }

  private static DecidedWrite write(ProtoReader in) throws UndecodableException {
    return new DecidedWrite(
        lockId(in.message(ModelProto.DecidedWrite.LOCK_FIELD_NUMBER)),
        in.optional(ModelProto.DecidedWrite.RECORD_FIELD_NUMBER, TransactionCodec::plainRecord),
        DedupStateCodec.outcomes(in, ModelProto.DecidedWrite.OUTCOMES_FIELD_NUMBER, Ballot.ZERO));
  }

  /// Encodes only the version, value and expiry of a record.
  static void encode(ProtoWriter out, int field, Record record) {
    int message = out.begin(field);
    ModelCodec.encode(out, ModelProto.PlainRecord.VERSION_FIELD_NUMBER, record.version().ballot());
    record
        .value()
        .ifPresent(
            value -> ModelCodec.encode(out, ModelProto.PlainRecord.VALUE_FIELD_NUMBER, value));
    out.varint(ModelProto.PlainRecord.EXPIRES_AT_MILLIS_FIELD_NUMBER, record.expiresAtMillis());
    out.end(message);
  }

  static Record plainRecord(ProtoReader in) throws UndecodableException {
    var record =
        new Record(
            new Version(ModelCodec.drawn(in.message(ModelProto.PlainRecord.VERSION_FIELD_NUMBER))),
            in.optional(ModelProto.PlainRecord.VALUE_FIELD_NUMBER, ModelCodec::value),
            in.varint(ModelProto.PlainRecord.EXPIRES_AT_MILLIS_FIELD_NUMBER));
    unless(record.expiresAtMillis() >= 0, "expiry");
    return record;
  }

  /// Whether a step's field comes after all other fields of its `Change`.
  static boolean comesLast(TransactionStep step) {
    return step instanceof TransactionStep.Offer || step instanceof TransactionStep.Pin;
  }

  /// Encodes a step as the function of a `Change`.
  static void encode(ProtoWriter out, TransactionStep step) {
    switch (step) {
      case TransactionStep.Lock lock -> {
        int message = out.begin(ModelProto.Change.LOCK_FIELD_NUMBER);
        encode(out, ModelProto.Change.Lock.OWNER_FIELD_NUMBER, lock.owner());
        lock.primary()
            .ifPresent(
                primary -> encode(out, ModelProto.Change.Lock.PRIMARY_FIELD_NUMBER, primary));
        out.fixed64s(
            ModelProto.Change.Lock.IDEMPOTENCIES_FIELD_NUMBER,
            lock.idempotencies().stream().mapToLong(Long::longValue).toArray());
        out.end(message);
      }
      case TransactionStep.Commit(var primary, var writes) -> {
        int message = out.begin(ModelProto.Change.COMMIT_FIELD_NUMBER);
        encode(out, ModelProto.Change.Commit.PRIMARY_FIELD_NUMBER, primary);
        writes.forEach(write -> encode(out, ModelProto.Change.Commit.WRITES_FIELD_NUMBER, write));
        out.end(message);
      }
      case TransactionStep.Release(var write) ->
          encode(out, ModelProto.Change.RELEASE_FIELD_NUMBER, write);
      case TransactionStep.Abort(var lock) ->
          encode(out, ModelProto.Change.ABORT_FIELD_NUMBER, lock);
      case TransactionStep.Offer offer -> {
        int message = out.begin(ModelProto.Change.OFFER_FIELD_NUMBER);
        encode(out, ModelProto.Change.Offer.OWNER_FIELD_NUMBER, offer.owner());
        ModelCodec.encode(
            out, ModelProto.Change.Offer.GUESSED_FIELD_NUMBER, offer.guessed().ballot());
        out.bool(ModelProto.Change.Offer.HAS_VALUE_FIELD_NUMBER, offer.hasValue());
        encode(out, ModelProto.Change.Offer.STAGE_FIELD_NUMBER, offer.stage());
        out.end(message);
      }
      case TransactionStep.Pin pin -> {
        int message = out.begin(ModelProto.Change.PIN_FIELD_NUMBER);
        encode(out, ModelProto.Change.Pin.OWNER_FIELD_NUMBER, pin.owner());
        out.varint(ModelProto.Change.Pin.UNTIL_MILLIS_FIELD_NUMBER, pin.untilMillis());
        out.end(message);
      }
    }
  }

  /// Decodes the function of a `Change` of a key; empty if it is no step.
  static Optional<Operation.Change> step(ProtoReader change, Key key) throws UndecodableException {
    int field =
        change.oneof(ModelProto.Change.LOCK_FIELD_NUMBER, ModelProto.Change.ABORT_FIELD_NUMBER);
    if (field == 0) {
      return Optional.empty();
    }
    ProtoReader in = change.message(field);
    TransactionStep step =
        switch (field) {
          case ModelProto.Change.LOCK_FIELD_NUMBER ->
              new TransactionStep.Lock(
                  key,
                  transactionId(in.message(ModelProto.Change.Lock.OWNER_FIELD_NUMBER)),
                  in.optional(
                      ModelProto.Change.Lock.PRIMARY_FIELD_NUMBER, TransactionCodec::lockId),
                  Arrays.stream(in.fixed64s(ModelProto.Change.Lock.IDEMPOTENCIES_FIELD_NUMBER))
                      .boxed()
                      .toList());
          case ModelProto.Change.COMMIT_FIELD_NUMBER ->
              new TransactionStep.Commit(
                  lockId(in.message(ModelProto.Change.Commit.PRIMARY_FIELD_NUMBER)),
                  in.repeated(
                      ModelProto.Change.Commit.WRITES_FIELD_NUMBER, TransactionCodec::write));
          case ModelProto.Change.RELEASE_FIELD_NUMBER -> new TransactionStep.Release(write(in));
          default -> new TransactionStep.Abort(lockId(in));
        };
    unless(step.key().equals(key), "key");
    return Optional.of(step);
  }

  /// Decodes a function that [comes last][#comesLast]; empty if the `Change` has none.
  static Optional<Operation.Change> lastStep(ProtoReader change, Key key)
      throws UndecodableException {
    int field =
        change.oneof(ModelProto.Change.OFFER_FIELD_NUMBER, ModelProto.Change.PIN_FIELD_NUMBER);
    if (field == 0) {
      return Optional.empty();
    }
    ProtoReader in = change.message(field);
    return Optional.of(
        field == ModelProto.Change.OFFER_FIELD_NUMBER
            ? new TransactionStep.Offer(
                key,
                transactionId(in.message(ModelProto.Change.Offer.OWNER_FIELD_NUMBER)),
                ModelCodec.version(in.message(ModelProto.Change.Offer.GUESSED_FIELD_NUMBER)),
                in.bool(ModelProto.Change.Offer.HAS_VALUE_FIELD_NUMBER),
                stage(in.message(ModelProto.Change.Offer.STAGE_FIELD_NUMBER)))
            : new TransactionStep.Pin(
                key,
                transactionId(in.message(ModelProto.Change.Pin.OWNER_FIELD_NUMBER)),
                ModelCodec.millis(in.varint(ModelProto.Change.Pin.UNTIL_MILLIS_FIELD_NUMBER))));
  }

  static int numberOf(Lane lane) {
    return switch (lane) {
      case ORDINARY -> ModelProto.Lane.LANE_ORDINARY_VALUE;
      case LOCK -> ModelProto.Lane.LANE_LOCK_VALUE;
      case RELEASE -> ModelProto.Lane.LANE_RELEASE_VALUE;
      case BAR -> ModelProto.Lane.LANE_BAR_VALUE;
    };
  }

  static Lane lane(int number) throws UndecodableException {
    return switch (number) {
      case ModelProto.Lane.LANE_ORDINARY_VALUE -> Lane.ORDINARY;
      case ModelProto.Lane.LANE_LOCK_VALUE -> Lane.LOCK;
      case ModelProto.Lane.LANE_RELEASE_VALUE -> Lane.RELEASE;
      case ModelProto.Lane.LANE_BAR_VALUE -> Lane.BAR;
      default -> throw UndecodableException.newer();
    };
  }

  static void encode(ProtoWriter out, int field, RegisterMessage.Inquire inquiry) {
    int message = out.begin(field);
    encode(out, RegisterProto.Inquire.TRANSACTION_FIELD_NUMBER, inquiry.transaction());
    out.bool(RegisterProto.Inquire.MUST_YIELD_FIELD_NUMBER, inquiry.mustYield());
    out.end(message);
  }

  static RegisterMessage.Inquire inquire(ProtoReader in) throws UndecodableException {
    return new RegisterMessage.Inquire(
        transactionId(in.message(RegisterProto.Inquire.TRANSACTION_FIELD_NUMBER)),
        in.bool(RegisterProto.Inquire.MUST_YIELD_FIELD_NUMBER));
  }

  static void encode(ProtoWriter out, int field, RegisterMessage.Heartbeat heartbeat) {
    int message = out.begin(field);
    encode(out, RegisterProto.Heartbeat.TRANSACTION_FIELD_NUMBER, heartbeat.transaction());
    out.bool(RegisterProto.Heartbeat.IS_RUNNING_FIELD_NUMBER, heartbeat.isRunning());
    out.varint(RegisterProto.Heartbeat.STALLED_MILLIS_FIELD_NUMBER, heartbeat.stalledMillis());
    out.end(message);
  }

  static RegisterMessage.Heartbeat heartbeat(ProtoReader in) throws UndecodableException {
    return new RegisterMessage.Heartbeat(
        transactionId(in.message(RegisterProto.Heartbeat.TRANSACTION_FIELD_NUMBER)),
        in.bool(RegisterProto.Heartbeat.IS_RUNNING_FIELD_NUMBER),
        in.varint(RegisterProto.Heartbeat.STALLED_MILLIS_FIELD_NUMBER));
  }
}
