package io.trefoil.core.node;

import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.membership.Swim;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/// Keeps the packets of a clone away from the protocols (docs/internals/recovery.md#clones).
///
/// A process that has a member's identity but another address is either that member after a move,
/// or a clone of its disk. The two differ only in whether the member still runs at its old address.
/// So the new process is ignored until the old one has stopped answering. If the old one is heard
/// after the new one, the new one is a clone.
///
/// A process at the address in the map always counts as the member. So an original that was away
/// for a moment gets its place back, unless the council has given it to the other process.
final class CloneFilter {

  /// How long a member keeps its address after it became suspect, or after this node has started
  /// without finding it. A dead member loses it at once, but an isolated node declares nobody dead.
  private static final long GRACE_NANOS = Duration.ofSeconds(3).toNanos();

  /// How much later than a contender the member must have sent a packet. This covers the error of
  /// the time that the packet echoes.
  private static final long MARGIN_NANOS = Duration.ofSeconds(1).toNanos();

  /// A contender that is silent for this long is forgotten. The real member may later move to the
  /// same address, with the same run.
  private static final long MEMORY_NANOS = Duration.ofSeconds(5).toNanos();

  /// How many contenders are remembered. Further ones are only ignored, until there is room.
  private static final int MAX_CONTENDERS = 256;

  private final Peer self;
  private final long run;
  private final Swim membership;
  private final Supplier<Optional<ClusterMap>> map;

  /// The least recently heard first.
  private final SequencedMap<Sender, Contest> contests = new LinkedHashMap<>();

  private long startNanos;

  /// What the sender of a packet is.
  enum Standing {
    /// It is the node that it claims to be, as far as this node can tell.
    MEMBER,
    /// Another process with its identity may still run.
    CONTENDER,
    /// Another process with its identity has run at the same time.
    CLONE
  }

  private record Sender(NodeId id, long run, int origin) {}

  private static final class Contest {
    final long sinceNanos;
    long heardNanos;
    boolean isLost;

    Contest(long sinceNanos) {
      this.sinceNanos = sinceNanos;
    }
  }

  /// @param run this node's run
  /// @param map the map in force. Without one, every sender counts as a member
  CloneFilter(Peer self, long run, Swim membership, Supplier<Optional<ClusterMap>> map) {
    this.self = self;
    this.run = run;
    this.membership = membership;
    this.map = map;
  }

  /// This node starts.
  void started(Now now) {
    startNanos = now.nanos();
  }

  /// Judges the sender of a packet of this cluster.
  Standing judge(Envelope packet, Now now) {
    while (!contests.isEmpty()
        && now.nanos() - contests.firstEntry().getValue().heardNanos > MEMORY_NANOS) {
      contests.pollFirstEntry();
    }
    Standing standing = standing(packet, now);
    if (standing == Standing.MEMBER && !contests.isEmpty()) {
      memberHeard(packet, now);
    }
    return standing;
  }

  private Standing standing(Envelope packet, Now now) {
    Optional<ClusterMap> known = map.get();
    if (known.isEmpty() || packet.origin() == 0) {
      return Standing.MEMBER;
    }
    Optional<MapMember> listed = known.get().member(packet.from());
    if (listed.isPresent() && listed.get().address().fingerprint() == packet.origin()) {
      return Standing.MEMBER;
    }
    if (packet.from().equals(self.id())) {
      return packet.origin() == self.address().fingerprint() ? Standing.MEMBER : Standing.CLONE;
    }
    var sender = new Sender(packet.from(), packet.run(), packet.origin());
    Contest contest = contests.remove(sender);
    boolean isClone = contest != null && contest.isLost;
    if (!isClone && !mayRunElsewhere(sender, listed.isPresent(), now)) {
      return Standing.MEMBER;
    }
    if (contests.size() < MAX_CONTENDERS) {
      contest = contest == null ? new Contest(now.nanos()) : contest;
      contest.heardNanos = now.nanos();
      contests.putLast(sender, contest);
    }
    return isClone ? Standing.CLONE : Standing.CONTENDER;
  }

  /// Whether a process with the sender's identity may run at another address.
  private boolean mayRunElsewhere(Sender sender, boolean isListed, Now now) {
    Optional<Claim> held = membership.claimOf(sender.id());
    if (held.isEmpty()) {
      return isListed && now.nanos() - startNanos < GRACE_NANOS;
    }
    MemberState state = held.get().state();
    return held.get().metadata().address().fingerprint() != sender.origin()
        && (state == MemberState.ALIVE || state == MemberState.SUSPECT)
        && membership.unreachableNanos(sender.id(), now) < GRACE_NANOS;
  }

  /// A packet may be late, or a recording. Only the time that it echoes shows when its sender ran.
  private void memberHeard(Envelope packet, Now now) {
    if (packet.to().equals(self.id()) && packet.clocks().echoRun() == run) {
      long sentNanos = Math.min(packet.clocks().echoNanos(), now.nanos());
      contests.forEach(
          (sender, contest) ->
              contest.isLost |=
                  sender.id().equals(packet.from())
                      && sentNanos > contest.sinceNanos + MARGIN_NANOS);
    }
  }
}
