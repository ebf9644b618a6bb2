package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Accepted;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Declined;
import io.trefoil.core.register.protocol.RegisterMessage.Delayed;
import io.trefoil.core.register.protocol.RegisterMessage.Holders;
import io.trefoil.core.register.protocol.RegisterMessage.Outbid;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterMessage.Promised;
import io.trefoil.core.register.protocol.RegisterMessage.Read;
import io.trefoil.core.register.protocol.RegisterMessage.Recall;
import io.trefoil.core.register.protocol.RegisterMessage.Recalled;
import io.trefoil.core.register.protocol.RegisterMessage.Reported;
import io.trefoil.core.register.protocol.RegisterMessage.Settle;
import io.trefoil.core.register.protocol.RegisterMessage.Settled;
import io.trefoil.core.register.protocol.RegisterMessage.StoreOutcomes;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.core.register.protocol.RegisterMessage.TooFarAhead;
import io.trefoil.core.register.protocol.RegisterMessage.WrongEpoch;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.wire.proto.RegisterProto;
import java.util.ArrayList;
import java.util.List;

/// Encodes and decodes the messages of the registers.
public final class RegisterCodec {

  private RegisterCodec() {}

  public static RegisterProto.RegisterMessage encode(RegisterMessage message) {
    var wire = RegisterProto.RegisterMessage.newBuilder();
    switch (message) {
      case Read read -> wire.setRead(encode(read));
      case Reported reported -> wire.setReported(encode(reported));
      case Prepare prepare -> wire.setPrepare(ProposalCodec.encode(prepare));
      case Promised promised -> wire.setPromised(ProposalCodec.encode(promised));
      case Accept accept -> wire.setAccept(ProposalCodec.encode(accept));
      case Accepted accepted -> wire.setAccepted(encode(accepted));
      case Outbid outbid -> wire.setOutbid(encode(outbid));
      case TooFarAhead tooFarAhead -> wire.setTooFarAhead(encode(tooFarAhead));
      case WrongEpoch wrongEpoch -> wire.setWrongEpoch(encode(wrongEpoch));
      case Settle settle -> wire.setSettle(encode(settle));
      case Submit submit -> wire.setSubmit(BatchCodec.encode(submit));
      case Applied applied -> wire.setApplied(BatchCodec.encode(applied));
      case Declined declined -> wire.setDeclined(BatchCodec.encode(declined));
      case Delayed delayed -> wire.setDelayed(BatchCodec.encode(delayed));
      case StoreOutcomes request -> wire.setStoreOutcomes(ProposalCodec.encode(request));
      case Recall recall -> wire.setRecall(ProposalCodec.encode(recall));
      case Recalled recalled -> wire.setRecalled(ProposalCodec.encode(recalled));
    }
    return wire.build();
  }

  /// Decodes a message of the register protocol.
  ///
  /// @throws UndecodableException if it is invalid, or of a kind that only a newer version knows
  public static RegisterMessage decode(RegisterProto.RegisterMessage wire)
      throws UndecodableException {
    return switch (wire.getBodyCase()) {
      case READ -> decode(wire.getRead());
      case REPORTED -> decode(wire.getReported());
      case PREPARE -> ProposalCodec.decode(wire.getPrepare());
      case PROMISED -> ProposalCodec.decode(wire.getPromised());
      case ACCEPT -> ProposalCodec.decode(wire.getAccept());
      case ACCEPTED -> new Accepted(decode(wire.getAccepted().getRoundId()));
      case OUTBID -> decode(wire.getOutbid());
      case TOO_FAR_AHEAD -> decode(wire.getTooFarAhead());
      case WRONG_EPOCH -> decode(wire.getWrongEpoch());
      case SETTLE -> decode(wire.getSettle());
      case SUBMIT -> BatchCodec.decode(wire.getSubmit());
      case APPLIED -> BatchCodec.decode(wire.getApplied());
      case DECLINED -> BatchCodec.decode(wire.getDeclined());
      case DELAYED -> BatchCodec.decode(wire.getDelayed());
      case STORE_OUTCOMES -> ProposalCodec.decode(wire.getStoreOutcomes());
      case RECALL -> ProposalCodec.decode(wire.getRecall());
      case RECALLED -> ProposalCodec.decode(wire.getRecalled());
      case BODY_NOT_SET -> throw UndecodableException.newer();
    };
  }

  static RegisterProto.RoundId encode(RoundId roundId) {
    return RegisterProto.RoundId.newBuilder()
        .setOperation(roundId.operation())
        .setRound(roundId.round())
        .build();
  }

  static RoundId decode(RegisterProto.RoundId wire) throws UndecodableException {
    unless(wire.getRound() > 0, "round");
    return new RoundId(wire.getOperation(), wire.getRound());
  }

  static RegisterProto.KeyLocation encode(KeyLocation location) {
    return RegisterProto.KeyLocation.newBuilder()
        .setKey(location.key().text())
        .setPartition(location.partition())
        .setEpoch(location.epoch())
        .build();
  }

  static KeyLocation decode(RegisterProto.KeyLocation wire) throws UndecodableException {
    return new KeyLocation(
        ModelCodec.key(wire.getKey()),
        ModelCodec.partition(wire.getPartition()),
        ModelCodec.epoch(wire.getEpoch()));
  }

  private static RegisterProto.Read encode(Read read) {
    return RegisterProto.Read.newBuilder()
        .setRoundId(encode(read.roundId()))
        .setLocation(encode(read.location()))
        .setKind(ModelCodec.encode(read.kind()))
        .setForBallot(read.isForBallot())
        .setAsksIfChosen(read.asksIfChosen())
        .build();
  }

  private static Read decode(RegisterProto.Read wire) throws UndecodableException {
    return new Read(
        decode(wire.getRoundId()),
        decode(wire.getLocation()),
        ModelCodec.decode(wire.getKind()),
        wire.getForBallot(),
        wire.getAsksIfChosen());
  }

  private static RegisterProto.Reported encode(Reported reported) {
    var wire =
        RegisterProto.Reported.newBuilder()
            .setRoundId(encode(reported.roundId()))
            .setAccepted(ModelCodec.encode(reported.accepted()))
            .setIsChosen(reported.isChosen());
    reported
        .record()
        .ifPresent(record -> wire.setRecord(RecordCodec.encode(record, reported.accepted())));
    return wire.build();
  }

  private static Reported decode(RegisterProto.Reported wire) throws UndecodableException {
    Ballot accepted = ModelCodec.decode(wire.getAccepted());
    return new Reported(
        decode(wire.getRoundId()),
        accepted,
        RecordCodec.decode(wire.hasRecord(), wire.getRecord(), accepted),
        wire.getIsChosen());
  }

  private static RegisterProto.Accepted encode(Accepted accepted) {
    return RegisterProto.Accepted.newBuilder().setRoundId(encode(accepted.roundId())).build();
  }

  private static RegisterProto.Outbid encode(Outbid outbid) {
    return RegisterProto.Outbid.newBuilder()
        .setRoundId(encode(outbid.roundId()))
        .setHighest(ModelCodec.encode(outbid.highest()))
        .build();
  }

  private static Outbid decode(RegisterProto.Outbid wire) throws UndecodableException {
    return new Outbid(decode(wire.getRoundId()), ModelCodec.decode(wire.getHighest()));
  }

  private static RegisterProto.TooFarAhead encode(TooFarAhead tooFarAhead) {
    return RegisterProto.TooFarAhead.newBuilder()
        .setRoundId(encode(tooFarAhead.roundId()))
        .setWallMillis(tooFarAhead.wallMillis())
        .build();
  }

  private static TooFarAhead decode(RegisterProto.TooFarAhead wire) throws UndecodableException {
    return new TooFarAhead(decode(wire.getRoundId()), wire.getWallMillis());
  }

  private static RegisterProto.WrongEpoch encode(WrongEpoch wrongEpoch) {
    return RegisterProto.WrongEpoch.newBuilder()
        .setRoundId(encode(wrongEpoch.roundId()))
        .setEpoch(wrongEpoch.epoch())
        .build();
  }

  private static WrongEpoch decode(RegisterProto.WrongEpoch wire) throws UndecodableException {
    return new WrongEpoch(decode(wire.getRoundId()), ModelCodec.epoch(wire.getEpoch()));
  }

  private static RegisterProto.Settle encode(Settle settle) {
    var wire = RegisterProto.Settle.newBuilder();
    for (Settled settled : settle.settled()) {
      switch (settle.holders()) {
        case ALL -> wire.addSettled(encode(settled));
        case QUORUM -> wire.addChosen(encode(settled));
      }
    }
    return wire.build();
  }

  private static RegisterProto.Settle.Settled encode(Settled settled) {
    return RegisterProto.Settle.Settled.newBuilder()
        .setKey(settled.key().text())
        .setPartition(settled.partition())
        .setBallot(ModelCodec.encode(settled.ballot()))
        .build();
  }

  private static Settle decode(RegisterProto.Settle wire) throws UndecodableException {
    return wire.getChosenCount() == 0
        ? new Settle(Holders.ALL, decode(wire.getSettledList()))
        : new Settle(Holders.QUORUM, decode(wire.getChosenList()));
  }

  private static List<Settled> decode(List<RegisterProto.Settle.Settled> wire)
      throws UndecodableException {
    var settled = new ArrayList<Settled>(wire.size());
    for (RegisterProto.Settle.Settled each : wire) {
      settled.add(
          new Settled(
              ModelCodec.key(each.getKey()),
              ModelCodec.partition(each.getPartition()),
              ModelCodec.drawn(each.getBallot())));
    }
    return settled;
  }
}
