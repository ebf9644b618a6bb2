package io.trefoil.wire.codec.map;

import io.trefoil.core.map.protocol.MapMessage.Accept;
import io.trefoil.core.map.protocol.MapMessage.Accepted;
import io.trefoil.core.map.protocol.MapMessage.OfCouncil;
import io.trefoil.core.map.protocol.MapMessage.Outbid;
import io.trefoil.core.map.protocol.MapMessage.Prepare;
import io.trefoil.core.map.protocol.MapMessage.Promised;
import io.trefoil.wire.codec.ModelCodec;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.proto.MapProto;
import java.util.List;

/// Encodes and decodes the Paxos messages that decide each later map.
final class CouncilPaxosCodec {

  private CouncilPaxosCodec() {}

  static void encode(OfCouncil word, MapProto.MapMessage.Builder wire) {
    switch (word) {
      case Prepare prepare -> wire.setPrepare(encode(prepare));
      case Promised promised -> wire.setPromised(encode(promised));
      case Accept accept -> wire.setAccept(encode(accept));
      case Accepted accepted -> wire.setAccepted(encode(accepted));
      case Outbid outbid -> wire.setOutbid(encode(outbid));
    }
  }

  private static MapProto.MapPrepare encode(Prepare prepare) {
    return MapProto.MapPrepare.newBuilder()
        .setEpoch(prepare.epoch())
        .setBallot(MapCodec.encode(prepare.ballot()))
        .build();
  }

  static Prepare decode(MapProto.MapPrepare wire) throws UndecodableException {
    return new Prepare(ModelCodec.epoch(wire.getEpoch()), MapCodec.decode(wire.getBallot()));
  }

  private static MapProto.MapPromised encode(Promised promised) {
    var wire =
        MapProto.MapPromised.newBuilder()
            .setEpoch(promised.epoch())
            .setBallot(MapCodec.encode(promised.ballot()))
            .setAccepted(MapCodec.encode(promised.accepted()))
            .setNonce(promised.nonce());
    promised.proposal().ifPresent(map -> wire.setProposal(ClusterMapCodec.encode(map)));
    return wire.build();
  }

  static Promised decode(MapProto.MapPromised wire) throws UndecodableException {
    return new Promised(
        ModelCodec.epoch(wire.getEpoch()),
        MapCodec.decode(wire.getBallot()),
        MapCodec.decode(wire.getAccepted()),
        MapCodec.proposal(wire.hasProposal(), wire.getProposal()),
        wire.getNonce());
  }

  private static MapProto.MapAccept encode(Accept accept) {
    return MapProto.MapAccept.newBuilder()
        .setEpoch(accept.epoch())
        .setBallot(MapCodec.encode(accept.ballot()))
        .setMap(ClusterMapCodec.encode(accept.map()))
        .addAllNonces(accept.nonces())
        .build();
  }

  static Accept decode(MapProto.MapAccept wire) throws UndecodableException {
    return new Accept(
        ModelCodec.epoch(wire.getEpoch()),
        MapCodec.decode(wire.getBallot()),
        ClusterMapCodec.decode(wire.getMap()),
        List.copyOf(wire.getNoncesList()));
  }

  private static MapProto.MapAccepted encode(Accepted accepted) {
    return MapProto.MapAccepted.newBuilder()
        .setEpoch(accepted.epoch())
        .setBallot(MapCodec.encode(accepted.ballot()))
        .build();
  }

  static Accepted decode(MapProto.MapAccepted wire) throws UndecodableException {
    return new Accepted(ModelCodec.epoch(wire.getEpoch()), MapCodec.decode(wire.getBallot()));
  }

  private static MapProto.MapOutbid encode(Outbid outbid) {
    return MapProto.MapOutbid.newBuilder()
        .setEpoch(outbid.epoch())
        .setBallot(MapCodec.encode(outbid.ballot()))
        .setPromised(MapCodec.encode(outbid.promised()))
        .build();
  }

  static Outbid decode(MapProto.MapOutbid wire) throws UndecodableException {
    return new Outbid(
        ModelCodec.epoch(wire.getEpoch()),
        MapCodec.decode(wire.getBallot()),
        MapCodec.decode(wire.getPromised()));
  }
}
