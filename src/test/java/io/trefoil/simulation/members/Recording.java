package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The packets of a cluster, as somebody on its network can record them and send them again.
final class Recording implements Observer {

  private static final Address ELSEWHERE = new Address("10.66.6.6", 7400);

  record Packet(Peer from, Address to, Envelope envelope) {

    /// The same from an address that no node has.
    Packet fromElsewhere() {
      return new Packet(new Peer(from.id(), ELSEWHERE), to, envelope);
    }
  }

  private final World world;
  private final List<Packet> sent = new ArrayList<>();

  /// Begins with the next packet.
  Recording(World world) {
    this.world = world;
    world.observe(this);
  }

  @Override
  public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
    if (effect instanceof Effect.Send<Envelope, Alarm, Write>(Peer to, Envelope envelope)) {
      sent.add(new Packet(new Peer(envelope.from(), host.address()), to.address(), envelope));
    }
  }

  /// Some of the packets until now; at least one.
  List<Packet> packets(Predicate<Envelope> which) {
    List<Packet> packets = sent.stream().filter(packet -> which.test(packet.envelope)).toList();
    assertFalse(packets.isEmpty(), "no such packet was sent");
    return packets;
  }

  void repeat(Packet packet) {
    world.hosts().stream()
        .filter(host -> host.address().equals(packet.to))
        .forEach(host -> world.inject(host, packet.from, packet.envelope));
  }
}
