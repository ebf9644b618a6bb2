package io.trefoil.core.membership.state;

import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipAlarm;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.core.membership.protocol.MembershipTurn;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The suspicions under way, each with two alarms: one for the final probe and one for its end.
final class SuspicionTimers {

  private final long minNanos;
  private final long maxNanos;
  private final Duration finalProbe;
  private final LocalHealth health;
  private final int confirmations;
  private final Map<NodeId, Suspicion> bySubject = new LinkedHashMap<>();

  SuspicionTimers(MembershipSettings settings, LocalHealth health) {
    this.health = health;
    minNanos = settings.suspicion().min().toNanos();
    maxNanos = minNanos * settings.suspicion().spread();
    finalProbe = settings.probe().relayAfter();
    confirmations = settings.suspicion().confirmations();
  }

  int size() {
    return bySubject.size();
  }

  List<NodeId> subjects() {
    return List.copyOf(bySubject.keySet());
  }

  /// Starts a suspicion.
  ///
  /// @param members N, the number of live members, this node included
  void begin(Claim accusation, int members, MembershipTurn turn) {
    int k = Math.max(0, Math.min(confirmations, members - 2));
    Suspicion suspicion = new Suspicion(accusation.accuser(), k, minNanos, maxNanos, turn.nanos());
    bySubject.put(accusation.subject(), suspicion);
    arm(accusation.subject(), suspicion, turn);
  }

  /// Ends a suspicion, if there is one.
  void end(NodeId subject, MembershipTurn turn) {
    if (bySubject.remove(subject) != null) {
      turn.cancel(new MembershipAlarm.SuspicionExpired(subject));
      turn.cancel(new MembershipAlarm.FinalProbeDue(subject));
    }
  }

  /// Counts an accusation by another node.
  ///
  /// @return whether it shortened the time; only then is it worth spreading
  boolean confirm(NodeId subject, NodeId accuser, MembershipTurn turn) {
    Suspicion suspicion = bySubject.get(subject);
    if (suspicion == null || !suspicion.confirm(accuser)) {
      return false;
    }
    arm(subject, suspicion, turn);
    return true;
  }

  /// Whether a suspect's time is over. If not, its alarms are set again.
  boolean isOver(NodeId subject, MembershipTurn turn) {
    Suspicion suspicion = bySubject.get(subject);
    if (suspicion == null) {
      return false;
    }
    boolean over = suspicion.deadlineNanos() <= turn.nanos();
    if (!over) {
      arm(subject, suspicion, turn);
    }
    return over;
  }

  /// Extends a suspicion, because this node may be isolated, or the suspect still answers.
  void postpone(NodeId subject, MembershipTurn turn) {
    turn.wake(new MembershipAlarm.SuspicionExpired(subject), Duration.ofNanos(minNanos));
  }

  /// Extends all suspicions by a pause of this process.
  void addPause(long pausedNanos, MembershipTurn turn) {
    bySubject.forEach(
        (subject, suspicion) -> {
          suspicion.addPause(pausedNanos, turn.nanos());
          arm(subject, suspicion, turn);
        });
  }

  /// Starts the time of every suspicion again.
  void restart(MembershipTurn turn) {
    bySubject.forEach(
        (subject, suspicion) -> {
          suspicion.restart(turn.nanos());
          arm(subject, suspicion, turn);
        });
  }

  /// The final probe begins as long before the deadline as a probe sends direct pings only. That
  /// time grows with the local health score.
  private void arm(NodeId subject, Suspicion suspicion, MembershipTurn turn) {
    long deadline = suspicion.deadlineNanos();
    long leadNanos = health.scale(finalProbe).toNanos();
    turn.wakeAt(new MembershipAlarm.FinalProbeDue(subject), deadline - leadNanos);
    turn.wakeAt(new MembershipAlarm.SuspicionExpired(subject), deadline);
  }
}
