package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.register.protocol.OperationHistory;
import io.trefoil.core.register.protocol.OperationInfo;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterMessage.Promised;
import io.trefoil.wire.proto.RegisterProto;
import java.util.Optional;

/// Encodes and decodes the `Prepare` and `Promised` messages of registers.
final class PromiseCodec {

  private PromiseCodec() {}

  static RegisterProto.Prepare encode(Prepare prepare) {
    return RegisterProto.Prepare.newBuilder()
        .setRoundId(RegisterCodec.encode(prepare.roundId()))
        .setLocation(RegisterCodec.encode(prepare.location()))
        .setBallot(ModelCodec.encode(prepare.ballot()))
        .setOperationInfo(encode(prepare.operationInfo()))
        .build();
  }

  static Prepare decode(RegisterProto.Prepare wire) throws UndecodableException {
    return new Prepare(
        RegisterCodec.decode(wire.getRoundId()),
        RegisterCodec.decode(wire.getLocation()),
        ModelCodec.drawn(wire.getBallot()),
        decode(wire.getOperationInfo()));
  }

  private static RegisterProto.OperationInfo encode(OperationInfo operationInfo) {
    return RegisterProto.OperationInfo.newBuilder()
        .setKind(ModelCodec.encode(operationInfo.kind()))
        .setCondition(RequestCodec.encode(operationInfo.condition()))
        .setVersion(ModelCodec.encode(operationInfo.version()))
        .build();
  }

  private static OperationInfo decode(RegisterProto.OperationInfo wire)
      throws UndecodableException {
    return new OperationInfo(
        ModelCodec.decode(wire.getKind()),
        RequestCodec.decode(wire.getCondition()),
        RecordCodec.version(wire.getVersion()));
  }

  static RegisterProto.Promised encode(Promised promised) {
    var wire =
        RegisterProto.Promised.newBuilder()
            .setRoundId(RegisterCodec.encode(promised.roundId()))
            .setAccepted(ModelCodec.encode(promised.accepted()))
            .setHistory(encode(promised.history()));
    promised
        .record()
        .ifPresent(
            record ->
                wire.setRecord(RecordCodec.encode(record, promised.log(), promised.accepted())));
    return wire.build();
  }

  static Promised decode(RegisterProto.Promised wire) throws UndecodableException {
    Ballot accepted = ModelCodec.decode(wire.getAccepted());
    return new Promised(
        RegisterCodec.decode(wire.getRoundId()),
        accepted,
        RecordCodec.decode(wire.hasRecord(), wire.getRecord()),
        RecordCodec.log(wire.getRecord(), accepted),
        decode(wire.getHistory()));
  }

  private static RegisterProto.OperationHistory encode(OperationHistory history) {
    var wire = RegisterProto.OperationHistory.newBuilder();
    history.accepted().map(ModelCodec::encode).ifPresent(wire::setAccepted);
    if (history.spanMillis() != Long.MAX_VALUE) {
      wire.setSpanMillis(history.spanMillis());
    }
    return wire.build();
  }

  private static OperationHistory decode(RegisterProto.OperationHistory wire)
      throws UndecodableException {
    unless(wire.getSpanMillis() >= 0, "span");
    Optional<Ballot> accepted =
        wire.hasAccepted() ? Optional.of(ModelCodec.drawn(wire.getAccepted())) : Optional.empty();
    return new OperationHistory(
        accepted, wire.hasSpanMillis() ? wire.getSpanMillis() : Long.MAX_VALUE);
  }
}
