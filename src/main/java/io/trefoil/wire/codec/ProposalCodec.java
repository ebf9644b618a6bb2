package io.trefoil.wire.codec;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Ledger;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Archive;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterMessage.Promised;
import io.trefoil.core.register.protocol.RegisterMessage.Recall;
import io.trefoil.core.register.protocol.RegisterMessage.Recalled;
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
            .setLedger(LedgerCodec.encode(promised.ledger(), accepted));
    promised.record().ifPresent(record -> wire.setRecord(RecordCodec.encode(record, accepted)));
    return wire.build();
  }

  static Promised decode(RegisterProto.Promised wire) throws UndecodableException {
    Ballot accepted = ModelCodec.decode(wire.getAccepted());
    return new Promised(
        RegisterCodec.decode(wire.getRoundId()),
        accepted,
        RecordCodec.decode(wire.hasRecord(), wire.getRecord(), accepted),
        LedgerCodec.decode(wire.getLedger(), accepted));
  }

  static RegisterProto.Accept encode(Accept accept) {
    Proposal proposal = accept.proposal();
    var wire =
        RegisterProto.Accept.newBuilder()
            .setRoundId(RegisterCodec.encode(accept.roundId()))
            .setLocation(RegisterCodec.encode(accept.location()))
            .setBallot(ModelCodec.encode(proposal.ballot()))
            .setRecord(RecordCodec.encode(proposal.record(), proposal.ledger(), proposal.ballot()))
            .setIsRepair(proposal.isRepair());

    return wire.build();
  }

  static Accept decode(RegisterProto.Accept wire) throws UndecodableException {
    Ballot ballot = ModelCodec.drawn(wire.getBallot());
    Record record = RecordCodec.decode(wire.getRecord(), ballot);
    Ledger ledger = RecordCodec.ledger(wire.getRecord(), ballot);
    return new Accept(
        RegisterCodec.decode(wire.getRoundId()),
        RegisterCodec.decode(wire.getLocation()),
        new Proposal(ballot, record, ledger, wire.getIsRepair()));
  }

  static RegisterProto.Archive encode(Archive archive) {
    return RegisterProto.Archive.newBuilder()
        .setRoundId(RegisterCodec.encode(archive.roundId()))
        .setLocation(RegisterCodec.encode(archive.location()))
        .addAllOutcomes(encode(archive.outcomes()))
        .build();
  }

  static Archive decode(RegisterProto.Archive wire) throws UndecodableException {
    return new Archive(
        RegisterCodec.decode(wire.getRoundId()),
        RegisterCodec.decode(wire.getLocation()),
        LedgerCodec.outcomes(wire.getOutcomesList(), Ballot.ZERO));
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
        LedgerCodec.outcomes(wire.getOutcomesList(), Ballot.ZERO));
  }

  private static List<ModelProto.StoredOutcome> encode(List<StoredOutcome> outcomes) {
    return outcomes.stream().map(outcome -> LedgerCodec.encode(outcome, Ballot.ZERO)).toList();
  }
}
