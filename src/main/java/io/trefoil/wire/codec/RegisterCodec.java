package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.because;
import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.AcceptMode;
import io.trefoil.core.register.protocol.RegisterMessage.Accepted;
import io.trefoil.core.register.protocol.RegisterMessage.Delegate;
import io.trefoil.core.register.protocol.RegisterMessage.Delegated;
import io.trefoil.core.register.protocol.RegisterMessage.Holders;
import io.trefoil.core.register.protocol.RegisterMessage.Outbid;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterMessage.Promised;
import io.trefoil.core.register.protocol.RegisterMessage.Read;
import io.trefoil.core.register.protocol.RegisterMessage.Reported;
import io.trefoil.core.register.protocol.RegisterMessage.Settle;
import io.trefoil.core.register.protocol.RegisterMessage.Settled;
import io.trefoil.core.register.protocol.RegisterMessage.TooFarAhead;
import io.trefoil.core.register.protocol.RegisterMessage.WrongEpoch;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.wire.proto.RegisterProto;
import java.util.ArrayList;
import java.util.List;

/// Encodes and decodes the messages between coordinators and replicas.
public final class RegisterCodec {

  private RegisterCodec() {}

  public static RegisterProto.RegisterMessage encode(RegisterMessage message) {
    var wire = RegisterProto.RegisterMessage.newBuilder();
    switch (message) {
      case Read read -> wire.setRead(encode(read));
      case Reported reported -> wire.setReported(encode(reported));
      case Prepare prepare -> wire.setPrepare(PromiseCodec.encode(prepare));
      case Promised promised -> wire.setPromised(PromiseCodec.encode(promised));
      case Accept accept -> wire.setAccept(encode(accept));
      case Accepted accepted -> wire.setAccepted(encode(accepted));
      case Outbid outbid -> wire.setOutbid(encode(outbid));
      case TooFarAhead tooFarAhead -> wire.setTooFarAhead(encode(tooFarAhead));
      case WrongEpoch wrongEpoch -> wire.setWrongEpoch(encode(wrongEpoch));
      case Settle settle -> wire.setSettle(encode(settle));
      case Delegate delegate -> wire.setDelegate(encode(delegate));
      case Delegated delegated -> wire.setDelegated(encode(delegated));
    }
    return wire.build();
  }

  public static RegisterMessage decode(RegisterProto.RegisterMessage wire)
      throws UndecodableException {
    return switch (wire.getBodyCase()) {
      case READ -> decode(wire.getRead());
      case REPORTED -> decode(wire.getReported());
      case PREPARE -> PromiseCodec.decode(wire.getPrepare());
      case PROMISED -> PromiseCodec.decode(wire.getPromised());
      case ACCEPT -> decode(wire.getAccept());
      case ACCEPTED -> new Accepted(decode(wire.getAccepted().getRoundId()));
      case OUTBID -> decode(wire.getOutbid());
      case TOO_FAR_AHEAD -> decode(wire.getTooFarAhead());
      case WRONG_EPOCH -> decode(wire.getWrongEpoch());
      case SETTLE -> decode(wire.getSettle());
      case DELEGATE -> decode(wire.getDelegate());
      case DELEGATED -> decode(wire.getDelegated());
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
        .build();
  }

  private static Read decode(RegisterProto.Read wire) throws UndecodableException {
    return new Read(
        decode(wire.getRoundId()), decode(wire.getLocation()), ModelCodec.decode(wire.getKind()));
  }

  private static RegisterProto.Reported encode(Reported reported) {
    var wire =
        RegisterProto.Reported.newBuilder()
            .setRoundId(encode(reported.roundId()))
            .setAccepted(ModelCodec.encode(reported.accepted()));
    reported.record().ifPresent(record -> wire.setRecord(RecordCodec.encode(record)));
    return wire.build();
  }

  private static Reported decode(RegisterProto.Reported wire) throws UndecodableException {
    return new Reported(
        decode(wire.getRoundId()),
        ModelCodec.decode(wire.getAccepted()),
        RecordCodec.decode(wire.hasRecord(), wire.getRecord()));
  }

  private static RegisterProto.Accept encode(Accept accept) {
    return RegisterProto.Accept.newBuilder()
        .setRoundId(encode(accept.roundId()))
        .setLocation(encode(accept.location()))
        .setBallot(ModelCodec.encode(accept.ballot()))
        .setRecord(RecordCodec.encoding(accept.record(), accept.outcomes()))
        .setAcceptMode(encode(accept.acceptMode()))
        .setKind(ModelCodec.encode(accept.kind()))
        .build();
  }

  private static Accept decode(RegisterProto.Accept wire) throws UndecodableException {
    return new Accept(
        decode(wire.getRoundId()),
        decode(wire.getLocation()),
        ModelCodec.drawn(wire.getBallot()),
        RecordCodec.decode(wire.getRecord()),
        RecordCodec.outcomes(wire.getRecord()),
        decode(wire.getAcceptMode()),
        ModelCodec.decode(wire.getKind()));
  }

  private static RegisterProto.Accept.AcceptMode encode(AcceptMode acceptMode) {
    return switch (acceptMode) {
      case BLIND -> RegisterProto.Accept.AcceptMode.ACCEPT_MODE_BLIND;
      case PREPARED -> RegisterProto.Accept.AcceptMode.ACCEPT_MODE_PREPARED;
    };
  }

  private static AcceptMode decode(RegisterProto.Accept.AcceptMode wire)
      throws UndecodableException {
    return switch (wire) {
      case ACCEPT_MODE_BLIND -> AcceptMode.BLIND;
      case ACCEPT_MODE_PREPARED -> AcceptMode.PREPARED;
      case UNRECOGNIZED -> throw UndecodableException.newer();
      case ACCEPT_MODE_UNSPECIFIED -> throw because("accept-mode");
    };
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

  private static RegisterProto.Delegate encode(Delegate delegate) {
    return RegisterProto.Delegate.newBuilder()
        .setRoundId(encode(delegate.roundId()))
        .setRun(delegate.run())
        .setRequest(RequestCodec.encode(delegate.request()))
        .setDeadlineMillis(delegate.deadlineMillis())
        .build();
  }

  private static Delegate decode(RegisterProto.Delegate wire) throws UndecodableException {
    unless(wire.getRun() > 0, "run");
    return new Delegate(
        decode(wire.getRoundId()),
        wire.getRun(),
        RequestCodec.decode(wire.getRequest()),
        wire.getDeadlineMillis());
  }

  private static RegisterProto.Delegated encode(Delegated delegated) {
    return RegisterProto.Delegated.newBuilder()
        .setRoundId(encode(delegated.roundId()))
        .setOutcome(OutcomeCodec.encode(delegated.outcome()))
        .build();
  }

  private static Delegated decode(RegisterProto.Delegated wire) throws UndecodableException {
    return new Delegated(decode(wire.getRoundId()), OutcomeCodec.decode(wire.getOutcome()));
  }
}
