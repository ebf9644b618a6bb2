package io.trefoil.simulation.world;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Vote;
import io.trefoil.core.ring.Partitions;
import io.trefoil.simulation.world.Host.Release;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VirtualWireTest {

  private static final Claim CLAIM =
      Claim.own(
          new NodeId(1),
          1,
          0,
          MemberState.ALIVE,
          new NodeMetadata("n1", new Address("10.0.0.1", 7400), "", 1, "", 2));

  private static final ClusterMap NEWER_MAP =
      new GenesisSettings(1, new Partitions(1), 3, 1, ClusterVersion.NEWEST, false)
          .found(
              1, List.of(MapMember.active(new NodeId(1), "n1", "", 1, CLAIM.metadata().address())))
          .withVersion(ClusterVersion.NEWEST);

  private final List<String> violated = new ArrayList<>();
  private final VirtualWire wire = new VirtualWire((rule, _) -> violated.add(rule));

  @Test
  void unknownFieldsAreIgnored() {
    Envelope said = pingInRun(1);
    assertEquals(Optional.of(said), wire.received(said, Release.THIS));
    assertEquals(List.of(), violated);
  }

  /// The packet goes through the wire format, where the first run is 1.
  @Test
  void unusablePacketIsNotReceived() {
    assertEquals(Optional.empty(), wire.received(pingInRun(0), Release.THIS));
    assertEquals(List.of(VirtualWire.UNDERSTOOD), violated);
  }

  @Test
  void theEarlierReleaseDropsANewerPacket() {
    Envelope said = decided(ClusterVersion.NEWEST, NEWER_MAP);
    assertEquals(Optional.empty(), wire.received(said, Release.EARLIER));
    assertEquals(Optional.of(said), wire.received(said, Release.HOLDING));
    assertEquals(List.of(), violated);
  }

  @Test
  void aNewerFieldInAnOlderPacketIsLostAndBreaksTheRule() {
    var answer = new Applied(1, Ballot.ZERO, 2, List.of(), Optional.empty());
    Envelope said = envelope(ClusterVersion.OLDEST, new Message.OfRegister(new Vote(answer)));

    assertEquals(Optional.empty(), wire.received(said, Release.EARLIER));
    assertEquals(List.of(VirtualWire.ALLOWED), violated);
  }

  private static Envelope decided(int version, ClusterMap map) {
    return envelope(version, new Message.OfMap(new MapMessage.Decided(map, 1)));
  }

  private static Envelope envelope(int version, Message message) {
    return new Envelope(
        version,
        3,
        new NodeId(1),
        1,
        0,
        new NodeId(2),
        1,
        HybridTimestamp.ZERO,
        ClockReading.NONE,
        message);
  }

  private static Envelope pingInRun(long run) {
    var ping = new MembershipMessage.Ping(7, new NodeId(2), CLAIM, List.of(CLAIM));
    return new Envelope(
        3,
        new NodeId(1),
        run,
        new NodeId(2),
        4,
        HybridTimestamp.ZERO,
        ClockReading.NONE,
        new Message.OfMembership(ping));
  }
}
