package io.trefoil.wire.codec.map;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapDelta;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.MapMessage.Advanced;
import io.trefoil.core.map.protocol.MapMessage.Answered;
import io.trefoil.core.map.protocol.MapMessage.ChangeStatus;
import io.trefoil.core.map.protocol.MapMessage.Decided;
import io.trefoil.core.map.protocol.MapMessage.GenesisAccept;
import io.trefoil.core.map.protocol.MapMessage.GenesisAccepted;
import io.trefoil.core.map.protocol.MapMessage.GenesisOutbid;
import io.trefoil.core.map.protocol.MapMessage.GenesisPrepare;
import io.trefoil.core.map.protocol.MapMessage.GenesisPromised;
import io.trefoil.core.map.protocol.MapMessage.MayStop;
import io.trefoil.core.map.protocol.MapMessage.OfCouncil;
import io.trefoil.core.map.protocol.MapMessage.Outdated;
import io.trefoil.core.map.protocol.MapMessage.Pull;
import io.trefoil.core.map.protocol.MapMessage.Replicate;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapMessage.ReportAnswer;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.map.protocol.MapMessage.Survey;
import io.trefoil.core.map.protocol.MapMessage.Surveyed;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.wire.codec.ModelCodec;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.proto.MapProto;
import io.trefoil.wire.proto.ModelProto;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Encodes and decodes the messages about the cluster map.
public final class MapCodec {

  private MapCodec() {}

  public static MapProto.MapMessage encode(MapMessage message) {
    var wire = MapProto.MapMessage.newBuilder();
    switch (message) {
      case GenesisPrepare genesisPrepare -> wire.setGenesisPrepare(encode(genesisPrepare));
      case GenesisPromised genesisPromised -> wire.setGenesisPromised(encode(genesisPromised));
      case GenesisOutbid genesisOutbid -> wire.setGenesisOutbid(encode(genesisOutbid));
      case GenesisAccept genesisAccept -> wire.setGenesisAccept(encode(genesisAccept));
      case GenesisAccepted genesisAccepted -> wire.setGenesisAccepted(encode(genesisAccepted));
      case Pull(long epoch, long number) ->
          wire.setPull(MapProto.Pull.newBuilder().setEpoch(epoch).setNumber(number));
      case Decided(ClusterMap map, long number) ->
          wire.setDecided(
              MapProto.Decided.newBuilder().setMap(ClusterMapCodec.encode(map)).setNumber(number));
      case Advanced(MapDelta delta, long number) ->
          wire.setAdvanced(MapDeltaCodec.encode(delta).setNumber(number));
      case OfCouncil word -> CouncilPaxosCodec.encode(word, wire);
      case Report report -> wire.setReport(ReportCodec.encode(report));
      case ReportAnswer noted -> wire.setReportAnswer(ReportCodec.encode(noted));
      case Outdated outdated ->
          wire.setOutdated(
              MapProto.Outdated.newBuilder()
                  .setDuplicate(outdated.isDuplicate())
                  .setStart(outdated.start())
                  .setDispensable(outdated.isDispensable()));
      case ChangeStatus command -> wire.setChangeStatus(encode(command));
      case Answered answered -> wire.setAnswered(encode(answered));
      case Replicate command -> wire.setReplicate(SurveyCodec.encode(command));
      case MapMessage.Open command -> wire.setOpen(SurveyCodec.encode(command));
      case MapMessage.Force command -> wire.setForce(SurveyCodec.encode(command));
      case MayStop question -> wire.setMayStop(SurveyCodec.encode(question));
      case Survey question -> wire.setSurvey(SurveyCodec.encode(question));
      case Surveyed surveyed -> wire.setSurveyed(SurveyCodec.encode(surveyed));
    }
    return wire.build();
  }

  /// Decodes a message about the cluster map.
  ///
  /// @throws UndecodableException if it is invalid, or of a kind that only a newer version knows
  public static MapMessage decode(MapProto.MapMessage wire) throws UndecodableException {
    return switch (wire.getBodyCase()) {
      case GENESIS_PREPARE -> decode(wire.getGenesisPrepare());
      case GENESIS_PROMISED -> decode(wire.getGenesisPromised());
      case GENESIS_OUTBID -> decode(wire.getGenesisOutbid());
      case GENESIS_ACCEPT -> decode(wire.getGenesisAccept());
      case GENESIS_ACCEPTED -> decode(wire.getGenesisAccepted());
      case PULL ->
          new Pull(ModelCodec.epoch(wire.getPull().getEpoch()), wire.getPull().getNumber());
      case DECIDED ->
          new Decided(
              ClusterMapCodec.decode(wire.getDecided().getMap()), wire.getDecided().getNumber());
      case ADVANCED ->
          new Advanced(MapDeltaCodec.decode(wire.getAdvanced()), wire.getAdvanced().getNumber());
      case PREPARE -> CouncilPaxosCodec.decode(wire.getPrepare());
      case PROMISED -> CouncilPaxosCodec.decode(wire.getPromised());
      case ACCEPT -> CouncilPaxosCodec.decode(wire.getAccept());
      case ACCEPTED -> CouncilPaxosCodec.decode(wire.getAccepted());
      case OUTBID -> CouncilPaxosCodec.decode(wire.getOutbid());
      case REPORT -> ReportCodec.decode(wire.getReport());
      case REPORT_ANSWER -> ReportCodec.decode(wire.getReportAnswer());
      case OUTDATED ->
          new Outdated(
              wire.getOutdated().getStart(),
              wire.getOutdated().getDispensable(),
              wire.getOutdated().getDuplicate());
      case CHANGE_STATUS -> decode(wire.getChangeStatus());
      case ANSWERED -> decode(wire.getAnswered());
      case REPLICATE -> SurveyCodec.decode(wire.getReplicate());
      case OPEN -> SurveyCodec.decode(wire.getOpen());
      case FORCE -> SurveyCodec.decode(wire.getForce());
      case MAY_STOP -> SurveyCodec.decode(wire.getMayStop());
      case SURVEY -> SurveyCodec.decode(wire.getSurvey());
      case SURVEYED -> SurveyCodec.decode(wire.getSurveyed());
      case BODY_NOT_SET -> throw UndecodableException.newer();
    };
  }

  public static MapProto.MapBallot encode(MapBallot ballot) {
    return MapProto.MapBallot.newBuilder()
        .setRound(ballot.round())
        .setNode(ballot.node().bits())
        .build();
  }

  public static MapBallot decode(MapProto.MapBallot wire) throws UndecodableException {
    unless(wire.getRound() >= 0, "ballot");
    return new MapBallot(wire.getRound(), new NodeId(wire.getNode()));
  }

  /// Encodes how far a store has come.
  public static MapProto.StoreProgress encode(StoreProgress store) {
    return MapProto.StoreProgress.newBuilder()
        .setStart(store.start())
        .setRun(store.run())
        .setBegun(store.begun())
        .setWrites(store.writes())
        .build();
  }

  /// Decodes how far a store has come.
  public static StoreProgress decode(MapProto.StoreProgress wire) throws UndecodableException {
    unless(wire.getRun() >= 0 && wire.getBegun() >= 0 && wire.getWrites() >= 0, "store");
    return new StoreProgress(wire.getStart(), wire.getRun(), wire.getBegun(), wire.getWrites());
  }

  static MapProto.MapMember encode(MapMember member) {
    return MapProto.MapMember.newBuilder()
        .setId(member.id().bits())
        .setName(member.name())
        .setZone(member.zone())
        .setMachine(member.machine())
        .setWeight(member.weight())
        .setAddress(ModelCodec.encode(member.address()))
        .setStatus(encode(member.status()))
        .setLost(member.status() == MemberStatus.LOST)
        .setJoining(member.isJoining())
        .build();
  }

  private static MapProto.MapMember.Status encode(MemberStatus status) {
    return switch (status) {
      case ACTIVE -> MapProto.MapMember.Status.ACTIVE;
      case LEAVING -> MapProto.MapMember.Status.LEAVING;
      case EVICTED, LOST -> MapProto.MapMember.Status.EVICTED;
    };
  }

  private static MemberStatus decode(MapProto.MapMember.Status wire) throws UndecodableException {
    return switch (wire) {
      case ACTIVE -> MemberStatus.ACTIVE;
      case LEAVING -> MemberStatus.LEAVING;
      case EVICTED -> MemberStatus.EVICTED;
      case UNRECOGNIZED -> throw UndecodableException.because("status");
    };
  }

  static MapMember decode(MapProto.MapMember wire) throws UndecodableException {
    return new MapMember(
        ModelCodec.node(wire.getId()),
        ModelCodec.name(wire.getName()),
        ModelCodec.name(wire.getZone()),
        ModelCodec.name(wire.getMachine()),
        ModelCodec.weight(wire.getWeight()),
        ModelCodec.decode(wire.getAddress()),
        wire.getLost() ? MemberStatus.LOST : decode(wire.getStatus()),
        wire.getJoining());
  }

  private static MapProto.GenesisPrepare encode(GenesisPrepare genesisPrepare) {
    return MapProto.GenesisPrepare.newBuilder()
        .setBallot(encode(genesisPrepare.ballot()))
        .setCandidate(encode(genesisPrepare.candidate()))
        .addAllSeeds(genesisPrepare.seeds().stream().map(ModelCodec::encode).toList())
        .build();
  }

  private static GenesisPrepare decode(MapProto.GenesisPrepare wire) throws UndecodableException {
    return new GenesisPrepare(
        decode(wire.getBallot()), decode(wire.getCandidate()), addresses(wire.getSeedsList()));
  }

  private static MapProto.GenesisPromised encode(GenesisPromised genesisPromised) {
    var wire =
        MapProto.GenesisPromised.newBuilder()
            .setBallot(encode(genesisPromised.ballot()))
            .setSelf(encode(genesisPromised.self()))
            .setAccepted(encode(genesisPromised.accepted()))
            .setMaxVersion(ClusterMapCodec.encodeVersion(genesisPromised.maxVersion()))
            .setAwaitsRestore(genesisPromised.awaitsRestore())
            .addAllSeeds(genesisPromised.seeds().stream().map(ModelCodec::encode).toList());
    genesisPromised.proposal().ifPresent(map -> wire.setProposal(ClusterMapCodec.encode(map)));
    return wire.build();
  }

  private static GenesisPromised decode(MapProto.GenesisPromised wire) throws UndecodableException {
    return new GenesisPromised(
        decode(wire.getBallot()),
        decode(wire.getSelf()),
        addresses(wire.getSeedsList()),
        decode(wire.getAccepted()),
        proposal(wire.hasProposal(), wire.getProposal()),
        ClusterMapCodec.decodeVersion(wire.getMaxVersion()),
        wire.getAwaitsRestore());
  }

  private static List<Address> addresses(List<ModelProto.Address> wire)
      throws UndecodableException {
    var addresses = new ArrayList<Address>();
    for (var address : wire) {
      addresses.add(ModelCodec.decode(address));
    }
    return List.copyOf(addresses);
  }

  /// Decodes the proposal that a voter accepted before, if there is one.
  public static Optional<ClusterMap> proposal(boolean present, MapProto.ClusterMap wire)
      throws UndecodableException {
    return present ? Optional.of(ClusterMapCodec.decode(wire)) : Optional.empty();
  }

  private static MapProto.GenesisOutbid encode(GenesisOutbid genesisOutbid) {
    return MapProto.GenesisOutbid.newBuilder()
        .setBallot(encode(genesisOutbid.ballot()))
        .setPromised(encode(genesisOutbid.promised()))
        .build();
  }

  private static GenesisOutbid decode(MapProto.GenesisOutbid wire) throws UndecodableException {
    return new GenesisOutbid(decode(wire.getBallot()), decode(wire.getPromised()));
  }

  private static MapProto.GenesisAccept encode(GenesisAccept genesisAccept) {
    return MapProto.GenesisAccept.newBuilder()
        .setBallot(encode(genesisAccept.ballot()))
        .setMap(ClusterMapCodec.encode(genesisAccept.map()))
        .build();
  }

  private static GenesisAccept decode(MapProto.GenesisAccept wire) throws UndecodableException {
    return new GenesisAccept(decode(wire.getBallot()), ClusterMapCodec.decode(wire.getMap()));
  }

  private static MapProto.GenesisAccepted encode(GenesisAccepted genesisAccepted) {
    return MapProto.GenesisAccepted.newBuilder()
        .setBallot(encode(genesisAccepted.ballot()))
        .setBy(genesisAccepted.by().bits())
        .build();
  }

  private static GenesisAccepted decode(MapProto.GenesisAccepted wire) throws UndecodableException {
    return new GenesisAccepted(decode(wire.getBallot()), ModelCodec.node(wire.getBy()));
  }

  private static MapProto.ChangeStatus encode(ChangeStatus command) {
    return MapProto.ChangeStatus.newBuilder()
        .setNumber(command.number())
        .setName(command.name())
        .setStatus(encode(command.status()))
        .setLost(command.status() == MemberStatus.LOST)
        .setNonce(command.nonce())
        .build();
  }

  private static ChangeStatus decode(MapProto.ChangeStatus wire) throws UndecodableException {
    return new ChangeStatus(
        wire.getNumber(),
        ModelCodec.name(wire.getName()),
        wire.getLost() ? MemberStatus.LOST : decode(wire.getStatus()),
        wire.getNonce());
  }

  private static MapProto.Answered encode(Answered answered) {
    return MapProto.Answered.newBuilder()
        .setNumber(answered.number())
        .setRefusal(answered.refusal().orElse(""))
        .build();
  }

  private static Answered decode(MapProto.Answered wire) {
    return new Answered(
        wire.getNumber(), Optional.of(wire.getRefusal()).filter(text -> !text.isEmpty()));
  }
}
