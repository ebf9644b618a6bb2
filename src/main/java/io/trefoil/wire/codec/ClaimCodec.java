package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.because;
import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.machine.Notice.DiskMeasured;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.membership.protocol.Responsiveness;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.wire.proto.MembershipProto;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Encodes and decodes claims about members, which fill most of membership's packets. A claim never
/// takes more bytes than [Claim#encodedBytes].
final class ClaimCodec {

  private static final Duration MAX_DURATION = Duration.ofDays(30);

  private ClaimCodec() {}

  static MembershipProto.Claim encode(Claim claim) {
    var wire =
        MembershipProto.Claim.newBuilder()
            .setSubject(claim.subject().bits())
            .setRun(claim.run())
            .setIncarnation(claim.incarnation())
            .setState(encode(claim.state()))
            .setAbsenceMillis(claim.absence().toMillis())
            .setMetadata(encode(claim.metadata()));
    if (!claim.accuser().equals(claim.subject())) {
      wire.setAccuser(claim.accuser().bits());
    }
    return wire.build();
  }

  static Claim decode(MembershipProto.Claim wire) throws UndecodableException {
    unless(wire.getRun() > 0, "run");
    unless(wire.getIncarnation() >= 0, "incarnation");
    NodeId subject = ModelCodec.node(wire.getSubject());
    return new Claim(
        subject,
        wire.getRun(),
        wire.getIncarnation(),
        decode(wire.getState()),
        wire.getAccuser() == 0 ? subject : new NodeId(wire.getAccuser()),
        duration(wire.getAbsenceMillis()),
        decode(wire.getMetadata()));
  }

  static List<Claim> decode(List<MembershipProto.Claim> wire) throws UndecodableException {
    var claims = new ArrayList<Claim>(wire.size());
    for (MembershipProto.Claim claim : wire) {
      claims.add(decode(claim));
    }
    return claims;
  }

  static List<MembershipProto.Claim> encode(List<Claim> claims) {
    var wire = new ArrayList<MembershipProto.Claim>(claims.size());
    for (Claim claim : claims) {
      wire.add(encode(claim));
    }
    return wire;
  }

  static Duration duration(long millis) throws UndecodableException {
    unless(millis >= 0 && millis <= MAX_DURATION.toMillis(), "duration");
    return Duration.ofMillis(millis);
  }

  private static MembershipProto.NodeMetadata encode(NodeMetadata metadata) {
    return MembershipProto.NodeMetadata.newBuilder()
        .setName(metadata.name())
        .setAddress(ModelCodec.encode(metadata.address()))
        .setZone(metadata.zone())
        .setWeight(metadata.weight())
        .setHttp(metadata.http())
        .setWireVersion(metadata.wireVersion())
        .setEpoch(metadata.epoch())
        .setDiskUse(metadata.diskUse())
        .setFounding(metadata.founding())
        .setStarting(metadata.responsiveness().isStarting())
        .setFar(metadata.responsiveness().isFar())
        .setDistanceMillis(metadata.responsiveness().distanceMillis())
        .build();
  }

  private static NodeMetadata decode(MembershipProto.NodeMetadata wire)
      throws UndecodableException {
    unless(wire.getWireVersion() >= 0, "wire-version");
    unless(wire.getDiskUse() >= 0 && wire.getDiskUse() <= DiskMeasured.FULL, "disk-use");
    int distance = wire.getDistanceMillis();
    unless(distance >= 0 && distance <= Responsiveness.MAX_MILLIS, "distance");
    return new NodeMetadata(
        ModelCodec.name(wire.getName()),
        ModelCodec.decode(wire.getAddress()),
        ModelCodec.name(wire.getZone()),
        ModelCodec.weight(wire.getWeight()),
        ModelCodec.name(wire.getHttp()),
        wire.getWireVersion(),
        ModelCodec.epoch(wire.getEpoch()),
        wire.getDiskUse(),
        wire.getFounding(),
        new Responsiveness(wire.getStarting(), wire.getFar(), distance));
  }

  private static MembershipProto.MemberState encode(MemberState state) {
    return switch (state) {
      case ALIVE -> MembershipProto.MemberState.MEMBER_STATE_ALIVE;
      case RESTARTING -> MembershipProto.MemberState.MEMBER_STATE_RESTARTING;
      case SUSPECT -> MembershipProto.MemberState.MEMBER_STATE_SUSPECT;
      case DEAD -> MembershipProto.MemberState.MEMBER_STATE_DEAD;
      case LEFT -> MembershipProto.MemberState.MEMBER_STATE_LEFT;
    };
  }

  private static MemberState decode(MembershipProto.MemberState wire) throws UndecodableException {
    return switch (wire) {
      case MEMBER_STATE_ALIVE -> MemberState.ALIVE;
      case MEMBER_STATE_RESTARTING -> MemberState.RESTARTING;
      case MEMBER_STATE_SUSPECT -> MemberState.SUSPECT;
      case MEMBER_STATE_DEAD -> MemberState.DEAD;
      case MEMBER_STATE_LEFT -> MemberState.LEFT;
      case UNRECOGNIZED -> throw UndecodableException.newer();
      case MEMBER_STATE_UNSPECIFIED -> throw because("state");
    };
  }
}
