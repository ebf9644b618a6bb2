package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.IdempotencyLog;
import io.trefoil.core.model.IdempotencyLog.Entry;
import io.trefoil.core.model.IdempotencyLog.Refusal;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.wire.proto.ModelProto;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Encodes and decodes records, for the network and the disk.
public final class RecordCodec {

  private RecordCodec() {}

  /// Encodes a record alone.
  public static ModelProto.Record encode(Record record) {
    return builder(record).build();
  }

  /// Encodes the record and the log of a register.
  public static ModelProto.Record encode(Record record, IdempotencyLog log, Ballot accepted) {
    var wire = encoding(record, log.entries());
    if (log.ballot().equals(accepted)) {
      wire.setLogBallot(ModelProto.Ballot.getDefaultInstance());
    } else if (!log.ballot().equals(Ballot.ZERO)) {
      wire.setLogBallot(ModelCodec.encode(log.ballot()));
    }
    return wire.build();
  }

  /// Encodes a record with the outcomes that are proposed with it.
  static ModelProto.Record.Builder encoding(Record record, List<Entry> outcomes) {
    var wire = builder(record);
    outcomes.forEach(entry -> wire.addLog(encode(entry)));
    return wire;
  }

  private static ModelProto.Record.Builder builder(Record record) {
    var wire =
        ModelProto.Record.newBuilder()
            .setVersion(ModelCodec.encode(record.version()))
            .setExpiresAtMillis(record.expiresAtMillis());
    record.value().ifPresent(value -> wire.setValue(ModelCodec.encode(value)));
    record.base().ifPresent(base -> wire.setBase(ModelCodec.encode(base)));
    return wire;
  }

  private static ModelProto.IdempotencyEntry encode(Entry entry) {
    var wire =
        ModelProto.IdempotencyEntry.newBuilder()
            .setIdempotency(entry.idempotency())
            .setVersion(ModelCodec.encode(entry.version()));
    entry
        .refusal()
        .ifPresent(
            refusal -> {
              var refused = ModelProto.IdempotencyEntry.Refusal.newBuilder();
              refusal.current().map(ModelCodec::encode).ifPresent(refused::setCurrent);
              wire.setRefusal(refused);
            });
    return wire.build();
  }

  public static Optional<Record> decode(boolean present, ModelProto.Record wire)
      throws UndecodableException {
    return present ? Optional.of(decode(wire)) : Optional.empty();
  }

  static Record decode(ModelProto.Record wire) throws UndecodableException {
    unless(wire.hasVersion(), "record");
    unless(wire.getExpiresAtMillis() >= 0, "expiry");
    Optional<Value> value =
        wire.hasValue() ? Optional.of(ModelCodec.decode(wire.getValue())) : Optional.empty();
    Optional<Version> base =
        wire.hasBase() ? Optional.of(version(wire.getBase())) : Optional.empty();
    return new Record(version(wire.getVersion()), value, wire.getExpiresAtMillis(), base);
  }

  /// Decodes the log that came with a record.
  ///
  /// @param accepted the ballot under which the record was accepted
  public static IdempotencyLog log(ModelProto.Record wire, Ballot accepted)
      throws UndecodableException {
    Ballot stated = ModelCodec.decode(wire.getLogBallot());
    boolean same = wire.hasLogBallot() && stated.equals(Ballot.ZERO);
    unless(wire.hasLogBallot() || wire.getLogCount() == 0, "the log has no ballot");
    unless(!stated.above(accepted), "the log's ballot is above the record's");
    return new IdempotencyLog(same ? accepted : stated, outcomes(wire));
  }

  /// Decodes the outcomes that came with a record.
  static List<Entry> outcomes(ModelProto.Record wire) throws UndecodableException {
    if (wire.getLogCount() == 0) {
      return List.of();
    }
    var outcomes = new ArrayList<Entry>(wire.getLogCount());
    for (ModelProto.IdempotencyEntry each : wire.getLogList()) {
      outcomes.add(decode(each));
    }
    return outcomes;
  }

  private static Entry decode(ModelProto.IdempotencyEntry wire) throws UndecodableException {
    unless(wire.getIdempotency() != 0, "idempotency");
    Optional<Refusal> refusal =
        wire.hasRefusal() ? Optional.of(decode(wire.getRefusal())) : Optional.empty();
    return new Entry(wire.getIdempotency(), version(wire.getVersion()), refusal);
  }

  private static Refusal decode(ModelProto.IdempotencyEntry.Refusal wire)
      throws UndecodableException {
    return new Refusal(
        wire.hasCurrent() ? Optional.of(version(wire.getCurrent())) : Optional.empty());
  }

  /// Decodes the version of a write.
  static Version version(ModelProto.Ballot wire) throws UndecodableException {
    return new Version(ModelCodec.decode(wire));
  }
}
