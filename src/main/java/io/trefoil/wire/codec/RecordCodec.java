package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.wire.proto.ModelProto;
import java.util.Optional;

/// Encodes and decodes records, for the network and the disk. A record always comes with the ballot
/// under which it was accepted. That is usually its version, which is then left out.
public final class RecordCodec {

  private RecordCodec() {}

  /// Encodes the record and the dedup state of a register.
  public static ModelProto.Record encode(Record record, DedupState dedupState, Ballot accepted) {
    return encode(record, accepted)
        .setDedupState(DedupStateCodec.encode(dedupState, accepted))
        .build();
  }

  static ModelProto.Record.Builder encode(Record record, Ballot accepted) {
    var wire = ModelProto.Record.newBuilder().setExpiresAtMillis(record.expiresAtMillis());
    if (!record.version().ballot().equals(accepted)) {
      wire.setVersion(ModelCodec.encode(record.version()));
    }
    record.value().ifPresent(value -> wire.setValue(ModelCodec.encode(value)));
    record.base().ifPresent(base -> wire.setBase(ModelCodec.encode(base)));
    return wire;
  }

  /// Decodes a record that may have been left out.
  public static Optional<Record> decode(boolean present, ModelProto.Record wire, Ballot accepted)
      throws UndecodableException {
    return present ? Optional.of(decode(wire, accepted)) : Optional.empty();
  }

  static Record decode(ModelProto.Record wire, Ballot accepted) throws UndecodableException {
    unless(wire.getExpiresAtMillis() >= 0, "expiry");
    Version version = wire.hasVersion() ? version(wire.getVersion()) : new Version(accepted);
    Optional<Value> value =
        wire.hasValue() ? Optional.of(ModelCodec.decode(wire.getValue())) : Optional.empty();
    Optional<Version> base =
        wire.hasBase() ? Optional.of(version(wire.getBase())) : Optional.empty();
    return new Record(version, value, wire.getExpiresAtMillis(), base);
  }

  /// Decodes the dedup state that came with a record.
  public static DedupState dedupState(ModelProto.Record wire, Ballot accepted)
      throws UndecodableException {
    unless(wire.hasDedupState() || accepted.equals(Ballot.ZERO), "record");
    return DedupStateCodec.decode(wire.getDedupState(), accepted);
  }

  /// Decodes the version of a write.
  static Version version(ModelProto.Ballot wire) throws UndecodableException {
    return new Version(ModelCodec.decode(wire));
  }
}
