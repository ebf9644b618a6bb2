package io.trefoil.core.node;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.MapWrite.Remembered;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.model.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Says which packets a node does not take: those of another cluster, those for another node, and
/// those from before a restart of their sender.
///
/// Somebody may record such a packet and send it again. A cluster key does not prevent that. An old
/// report would make the council think that the sender's disk has gone back in time.
///
/// A process with an earlier run can also be real: it was started on an old disk. It shows this by
/// [ClockReading#echoNanos], a time of this node from after the later run was first heard.
///
/// Membership gets all packets of its cluster. It checks runs itself, and answers which node is at
/// this address.
final class PacketFilter {

  /// The reason for a packet from before a restart.
  static final String REPLAYED = "replayed";

  /// The answer to such a packet. It means nothing, but its header has the time of this node.
  static final Message CHALLENGE = new Message.OfMembership(new MembershipMessage.Nack(0));

  /// How many senders are remembered. For a further one, the one unheard for longest is forgotten.
  static final int MAX_SENDERS = 16_384;

  /// How long the packets of an earlier run are accepted after it has proven that it is a real
  /// process.
  private static final long PROOF_NANOS = 10_000_000_000L;

  private final long cluster;
  private final NodeId self;
  private final long run;
  private final boolean refusesReplays;
  private final LinkedHashMap<NodeId, Runs> senders = new LinkedHashMap<>(16, 0.75f, true);

  /// @param latest the highest run of a sender
  /// @param earlier a lower run that has since proven to be a real process; at first the same
  /// @param shownNanos the time of its last proof; at first, when the highest run was first heard
  private record Runs(long latest, long earlier, long shownNanos) {

    long lowest(Now now) {
      return shownNanos > now.nanos() - PROOF_NANOS ? earlier : latest;
    }
  }

  /// @param run this node's run
  /// @param stores what this node's disk says about the runs of others
  PacketFilter(long cluster, NodeId self, long run, List<Remembered> stores, Set<Rule> rules) {
    this.cluster = cluster;
    this.self = self;
    this.run = run;
    this.refusesReplays = rules.contains(Rule.REFUSE_REPLAYS);
    stores.forEach(store -> remember(store.node(), store.progress().run(), Long.MIN_VALUE));
  }

  /// Why a packet is dropped, as a label for the metric; empty if it is taken.
  Optional<String> rejection(Envelope packet, Now now) {
    if (packet.cluster() != cluster) {
      return Optional.of("foreign-cluster");
    }
    boolean isOfMembership = packet.message() instanceof Message.OfMembership;
    if (!isForThisNode(packet)) {
      return isOfMembership ? Optional.empty() : Optional.of("wrong-target");
    }
    learn(packet, now);
    return isOfMembership || !isReplayed(packet, now) ? Optional.empty() : Optional.of(REPLAYED);
  }

  /// If a packet is for another node, the time that it echoes is that node's.
  boolean isForThisNode(Envelope packet) {
    return packet.to().equals(NodeId.NONE) || packet.to().equals(self);
  }

  /// Remembers the run of a sender. Only a packet that echoes this node's present run counts: any
  /// other may be an old recording.
  private void learn(Envelope packet, Now now) {
    if (!packet.to().equals(self) || packet.clocks().echoRun() != run) {
      return;
    }
    Runs known = senders.get(packet.from());
    if (known == null || packet.run() > known.latest) {
      remember(packet.from(), packet.run(), now.nanos());
    } else if (packet.run() < known.latest && packet.clocks().echoNanos() > known.shownNanos) {
      long shown = Math.min(packet.clocks().echoNanos(), now.nanos());
      senders.put(packet.from(), new Runs(known.latest, packet.run(), shown));
    }
  }

  private boolean isReplayed(Envelope packet, Now now) {
    Runs known = senders.get(packet.from());
    return refusesReplays && known != null && packet.run() < known.lowest(now);
  }

  private void remember(NodeId sender, long latest, long nanos) {
    senders.put(sender, new Runs(latest, latest, nanos));
    if (senders.size() > MAX_SENDERS) {
      senders.pollFirstEntry();
    }
  }
}
