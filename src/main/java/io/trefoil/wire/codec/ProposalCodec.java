package io.trefoil.wire.codec;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterMessage.Promised;
import io.trefoil.core.register.protocol.RegisterMessage.Recall;
import io.trefoil.core.register.protocol.RegisterMessage.Recalled;
import io.trefoil.core.register.protocol.RegisterMessage.StoreOutcomes;
import io.trefoil.wire.proto.ModelProto;
import io.trefoil.wire.proto.RegisterProto;
import java.util.List;

/// Encodes and decodes what only proposers ask of replicas, and the answers with content.
final class ProposalCodec {

  private ProposalCodec() {}

  static RegisterProto.Prepare encode(Prepare prepare) {
    return RegisterProto.Prepare.newBuilder()
        .setRoundId(RegisterCodec.encode(prepare.roundId()))
        .setLocation(RegisterCodec.encode(prepare.location()))
        .setBallot(ModelCodec.encode(prepare.ballot()))
        .setMayBeAhead(prepare.mayBeAhead())
        .build();
  }

  static Prepare decode(RegisterProto.Prepare wire) throws UndecodableException {
    return new Prepare(
        RegisterCodec.decode(wire.getRoundId()),
        RegisterCodec.decode(wire.getLocation()),
        ModelCodec.drawn(wire.getBallot()),
        wire.getMayBeAhead());
  }

  static RegisterProto.Promised encode(Promised promised) {
    Ballot accepted = promised.accepted();
    var wire =
        RegisterProto.Promised.newBuilder()
            .setRoundId(RegisterCodec.encode(promised.roundId()))
            .setAccepted(ModelCodec.encode(accepted))
            .setDedupState(DedupStateCodec.encode(promised.dedupState(), accepted));
    promised.record().ifPresent(record -> wire.setRecord(RecordCodec.encode(record, accepted)));
    return wire.build();
  }

  static Promised decode(RegisterProto.Promised wire) throws UndecodableException {
    Ballot accepted = ModelCodec.decode(wire.getAccepted());
    return new Promised(
        RegisterCodec.decode(wire.getRoundId()),
        accepted,
        RecordCodec.decode(wire.hasRecord(), wire.getRecord(), accepted),
        DedupStateCodec.decode(wire.getDedupState(), accepted));
  }

  static RegisterProto.Accept encode(Accept accept) {
    Proposal proposal = accept.proposal();
    var wire =
        RegisterProto.Accept.newBuilder()
            .setRoundId(RegisterCodec.encode(accept.roundId()))
            .setLocation(RegisterCodec.encode(accept.location()))
            .setBallot(ModelCodec.encode(proposal.ballot()))
            .setRecord(
                RecordCodec.encode(proposal.record(), proposal.dedupState(), proposal.ballot()))
            .setIsRepair(proposal.isRepair());

    return wire.build();
  }

  static Accept decode(RegisterProto.Accept wire) throws UndecodableException {
    Ballot ballot = ModelCodec.drawn(wire.getBallot());
    Record record = RecordCodec.decode(wire.getRecord(), ballot);
    DedupState dedupState = RecordCodec.dedupState(wire.getRecord(), ballot);
    return new Accept(
        RegisterCodec.decode(wire.getRoundId()),
        RegisterCodec.decode(wire.getLocation()),
        new Proposal(ballot, record, dedupState, wire.getIsRepair()));
  }

  static RegisterProto.StoreOutcomes encode(StoreOutcomes request) {
    return RegisterProto.StoreOutcomes.newBuilder()
        .setRoundId(RegisterCodec.encode(request.roundId()))
        .setLocation(RegisterCodec.encode(request.location()))
        .addAllOutcomes(encode(request.outcomes()))
        .build();
  }

  static StoreOutcomes decode(RegisterProto.StoreOutcomes wire) throws UndecodableException {
    return new StoreOutcomes(
        RegisterCodec.decode(wire.getRoundId()),
        RegisterCodec.decode(wire.getLocation()),
        DedupStateCodec.outcomes(wire.getOutcomesList(), Ballot.ZERO));
  }

  static RegisterProto.Recall encode(Recall recall) {
    return RegisterProto.Recall.newBuilder()
        .setRoundId(RegisterCodec.encode(recall.roundId()))
        .setLocation(RegisterCodec.encode(recall.location()))
        .addAllIdempotencies(recall.idempotencies())
        .build();
  }

  static Recall decode(RegisterProto.Recall wire) throws UndecodableException {
    return new Recall(
        RegisterCodec.decode(wire.getRoundId()),
        RegisterCodec.decode(wire.getLocation()),
        List.copyOf(wire.getIdempotenciesList()));
  }

  static RegisterProto.Recalled encode(Recalled recalled) {
    return RegisterProto.Recalled.newBuilder()
        .setRoundId(RegisterCodec.encode(recalled.roundId()))
        .addAllOutcomes(encode(recalled.outcomes()))
        .build();
  }

  static Recalled decode(RegisterProto.Recalled wire) throws UndecodableException {
    return new Recalled(
        RegisterCodec.decode(wire.getRoundId()),
        DedupStateCodec.outcomes(wire.getOutcomesList(), Ballot.ZERO));
  }

  private static List<ModelProto.StoredOutcome> encode(List<StoredOutcome> outcomes) {
    return outcomes.stream().map(outcome -> DedupStateCodec.encode(outcome, Ballot.ZERO)).toList();
  }
}
