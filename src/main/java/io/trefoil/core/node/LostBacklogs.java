package io.trefoil.core.node;

import io.trefoil.core.machine.Now;
import io.trefoil.core.membership.Swim;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.model.MemberState;
import java.util.ArrayList;
import java.util.List;

/// Notices that broadcasts for this node may have been lost with their sender. While this node is
/// frozen or cut off, the others keep its broadcasts in memory. A sender that ends before it has
/// delivered them cannot report the [gap][BroadcastMessage#GAP] itself.
final class LostBacklogs {
  /// Within this time after an interruption, membership notices a member that has ended.
  private static final long WATCH_NANOS = 15_000_000_000L;

  private final Swim membership;
  private final List<Claim> senders = new ArrayList<>();
  private long untilNanos;

  LostBacklogs(Swim membership) {
    this.membership = membership;
  }

  /// This node was frozen, or is cut off. Call this before membership learns what has happened
  /// since.
  void interrupted(Now now) {
    untilNanos = now.nanos() + WATCH_NANOS;
    if (senders.isEmpty()) {
      membership.members().stream()
          .filter(claim -> mayRun(claim) && !claim.equals(membership.self()))
          .forEach(senders::add);
    }
  }

  /// Whether one of the processes of that time has ended since the last call. Call this regularly.
  boolean takeLoss(Now now) {
    if (membership.isIsolated()) {
      interrupted(now);
    }
    if (now.nanos() > untilNanos) {
      senders.clear();
    }
    return senders.removeIf(
        before ->
            membership
                .claimOf(before.subject())
                .filter(claim -> claim.run() == before.run() && mayRun(claim))
                .isEmpty());
  }

  private static boolean mayRun(Claim claim) {
    return claim.state() == MemberState.ALIVE || claim.state() == MemberState.SUSPECT;
  }
}
