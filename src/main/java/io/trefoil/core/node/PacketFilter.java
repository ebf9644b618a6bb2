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

/// Decides which incoming packets a node drops: those of another cluster, those addressed to
/// another node, and those that their sender sent before its last restart.
///
/// A packet from before a restart may have been recorded and replayed, which peer encryption does
/// not prevent. An old report would make the council believe that the sender's disk has been rolled
/// back (`Rule.REFUSE_REPLAYS`).
///
/// A packet with an earlier run can also come from a live process that was started on an old disk,
/// and the council must hear of that. Such a process proves that it is live by echoing a recent
/// time of this node ([ClockReading#echoNanos]), which a recording cannot contain.
///
/// The membership protocol gets all packets of its cluster. It checks runs itself, and must be able
/// to tell a sender which node is now at this address.
final class PacketFilter {

  /// The reason for rejecting a packet from before a restart of its sender.
  static final String REPLAYED = "replayed";

  /// The answer to such a packet. The message itself means nothing, but its header gives a live
  /// sender a time of this node to echo.
  static final Message CHALLENGE = new Message.OfMembership(new MembershipMessage.Nack(0));

  /// How many senders are remembered. Beyond that, the least recently heard sender is forgotten.
  static final int MAX_SENDERS = 16_384;

  /// How long the packets of an earlier run are accepted after it has proved that it is a live
  /// process.
  private static final long PROOF_NANOS = 10_000_000_000L;

  private final long cluster;
  private final NodeId self;
  private final long run;
  private final boolean refusesReplays;
  private final LinkedHashMap<NodeId, Runs> senders = new LinkedHashMap<>(16, 0.75f, true);

  /// @param latest the sender's highest known run
  /// @param earlier a lower run that has since proved to be a live process; initially equal to
  ///   `latest`
  /// @param shownNanos the time of that run's last proof; initially when `latest` was first heard
  private record Runs(long latest, long earlier, long shownNanos) {

    long lowest(Now now) {
      return shownNanos > now.nanos() - PROOF_NANOS ? earlier : latest;
    }
  }

  /// @param run this node's run
  /// @param stores the runs of other nodes, as this node's disk remembers them
  PacketFilter(long cluster, NodeId self, long run, List<Remembered> stores, Set<Rule> rules) {
    this.cluster = cluster;
    this.self = self;
    this.run = run;
    this.refusesReplays = rules.contains(Rule.REFUSE_REPLAYS);
    stores.forEach(store -> remember(store.node(), store.progress().run(), Long.MIN_VALUE));
  }

  /// Why a packet must be dropped, as a label for the metric; empty if it is accepted.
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

  /// Whether a packet is addressed to this node, or to any node at this address. If not, the time
  /// that it echoes is another node's, and must not be compared with this node's clock.
  boolean isForThisNode(Envelope packet) {
    return packet.to().equals(NodeId.NONE) || packet.to().equals(self);
  }

  /// Remembers a sender's run. Only a packet that echoes this node's current run counts, because
  /// any other may be an old recording.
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
