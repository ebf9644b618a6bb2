package io.trefoil.core.membership.state;

import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipTurn;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Applies claims to the member table: the precedence rule and its consequences.
///
/// Of two claims about the same subject the one with the higher (run, incarnation) wins, then the
/// one with the later state. A held claim is replaced only by one that wins, even if the state
/// stays the same. So evidence never goes backwards, and the order of arrival does not matter.
///
/// The exception is a process at another address. It replaces the held claim when it answers a
/// ping, whatever its run. Otherwise a clone that was started often would shut out the original.
///
/// Anybody can send a claim. One that the subject could not refute later is believed only when the
/// subject itself has confirmed it.
public final class ClaimRules {

  private final SwimContext context;
  private final SuspicionTimers suspicions;
  private final IsolationDetector isolation = new IsolationDetector();
  private final Map<NodeId, Long> awayUntil = new LinkedHashMap<>();

  /// When each member that is not alive entered its current state.
  private final Map<NodeId, Long> stateSince = new LinkedHashMap<>();

  private final List<Claim> newSuspects = new ArrayList<>();
  private final List<Claim> unconfirmed = new ArrayList<>();
  private boolean refuted;
  private boolean isolated;

  public ClaimRules(SwimContext context) {
    this.context = context;
    this.suspicions = new SuspicionTimers(context.settings, context.health);
  }

  /// Whether this node considers itself cut off.
  public boolean isIsolated() {
    return isolated;
  }

  /// Applies several claims.
  public void applyAll(List<Claim> claims, ClaimSource claimSource, MembershipTurn turn) {
    for (Claim claim : claims) {
      apply(claim, claimSource, turn);
    }
  }

  /// Applies one claim.
  public void apply(Claim heard, ClaimSource claimSource, MembershipTurn turn) {
    if (context.ownClaim.isSelf(heard.subject())) {
      applyToSelf(heard, turn);
      return;
    }
    Claim held = context.table.get(heard.subject());
    if (held == null || heard.overrides(held) || heard.isAliveElsewhere(held)) {
      applyStronger(held, heard, claimSource, turn);
    } else if (heard.compareEvidence(held) == 0) {
      applyEqual(held, heard, claimSource, turn);
    }
  }

  /// This node's probe of a member failed.
  ///
  /// @param evidence the claim that was held or received when the probe began; if it was refuted
  ///   since, the failure does not count
  public void probeFailed(Claim evidence, MembershipTurn turn) {
    Claim held = context.table.get(evidence.subject());
    if (held == null || MemberTable.isDeadOrLeft(held.state())) {
      return;
    }
    if (evidence.state() == MemberState.RESTARTING && evidence.overrides(held)) {
      // It is away, as it announced.
      adopt(held, evidence, ClaimSource.SUBJECT, turn);
      return;
    }
    Claim accusation = evidence.accusedBy(context.ownClaim.id(), MemberState.SUSPECT);
    if (accusation.overrides(held)) {
      isolation.targetFailed();
      adopt(held, accusation, ClaimSource.SUBJECT, turn);
    } else if (accusation.compareEvidence(held) == 0) {
      applyEqual(held, accusation, ClaimSource.GOSSIP, turn);
    }
  }

  /// Decides whether this node is isolated.
  public IsolationDetector isolationDetector() {
    return isolation;
  }

  /// Declares a live member dead at once.
  public void declareDead(Claim held, MembershipTurn turn) {
    adopt(held, held.accusedBy(context.ownClaim.id(), MemberState.DEAD), ClaimSource.SUBJECT, turn);
  }

  /// The operator declared that a member will never return. If it is suspect or has announced a
  /// restart, it is then declared dead, also by an isolated node. An isolated node declares no
  /// member dead by itself, so without this rule it would stay isolated for ever once all others
  /// have stopped.
  public void giveUp(NodeId member, MembershipTurn turn) {
    Claim held = context.table.get(member);
    if (held != null
        && (held.state() == MemberState.SUSPECT || held.state() == MemberState.RESTARTING)) {
      declareDead(held, turn);
    }
  }

  /// The alarm for the end of a suspicion fired.
  public void suspicionExpired(NodeId subject, MembershipTurn turn) {
    if (!suspicions.isOver(subject, turn)) {
      return;
    }
    long lately = turn.nanos() - context.settings.suspicion().min().toNanos();
    if (isolated || isolation.isInDoubt() || context.signs.showsLife(subject, lately)) {
      suspicions.postpone(subject, turn);
    } else {
      declareDead(context.table.get(subject), turn);
    }
  }

  /// This process was paused for a while.
  public void paused(long pausedNanos, MembershipTurn turn) {
    suspicions.addPause(pausedNanos, turn);
  }

  /// For how long a member has been in its current state; 0 if it is alive.
  public long unreachableNanos(NodeId subject, long nanos) {
    Long since = stateSince.get(subject);
    return since == null ? 0 : nanos - since;
  }

  /// Drops state about members that the table has forgotten.
  public void removeForgotten() {
    stateSince.keySet().removeIf(subject -> context.table.get(subject) == null);
  }

  /// Whether a member announced an absence that is not over yet.
  public boolean isAway(Claim member, MembershipTurn turn) {
    return member.state() == MemberState.RESTARTING
        && turn.nanos() < awayUntil.getOrDefault(member.subject(), Long.MIN_VALUE);
  }

  /// The members that became suspect by gossip since the last call.
  public List<Claim> takeNewSuspects() {
    return take(newSuspects);
  }

  /// The claims received since the last call that their subjects have to confirm.
  public List<Claim> takeUnconfirmed() {
    return take(unconfirmed);
  }

  /// Whether this node refuted an accusation since the last call.
  public boolean takeRefuted() {
    boolean taken = refuted;
    refuted = false;
    return taken;
  }

  /// Checks whether this node is isolated. When an isolation ends, all suspects get their full time
  /// again, and their accusations are spread again, because the first ones did not arrive.
  public void updateIsolation(MembershipTurn turn) {
    boolean now = isolation.isIsolated(context.table.live(), suspicions.size());
    if (now == isolated) {
      return;
    }
    isolated = now;
    turn.announce(new Event.Isolated(now));
    if (!now) {
      suspicions.restart(turn);
      suspicions.subjects().forEach(s -> context.gossip.add(context.table.get(s)));
    }
  }

  private static List<Claim> take(List<Claim> claims) {
    if (claims.isEmpty()) {
      return List.of();
    }
    List<Claim> taken = List.copyOf(claims);
    claims.clear();
    return taken;
  }

  private void applyToSelf(Claim heard, MembershipTurn turn) {
    if (!context.ownClaim.refute(heard)) {
      return;
    }
    if (SwimContext.isAccusation(heard)) {
      context.health.worsen(1);
      refuted = true;
    }
    if (MemberTable.isDeadOrLeft(heard.state())) {
      turn.announce(new Event.DeathRefuted(heard.state()));
    }
    context.table.put(context.ownClaim.claim());
    context.gossip.add(context.ownClaim.claim());
  }

  /// Applies the first claim about a subject, or a stronger one. A claim that a member is dead or
  /// left is not checked with the subject if that member is unknown or no longer live.
  private void applyStronger(
      Claim held, Claim heard, ClaimSource claimSource, MembershipTurn turn) {
    boolean isDeadOrLeft = held == null || MemberTable.isDeadOrLeft(held.state());
    if (isConfirmed(held, heard, claimSource)) {
      if (held != null || !MemberTable.isDeadOrLeft(heard.state()) && context.table.hasRoom()) {
        adopt(held, heard, claimSource, turn);
      }
    } else if (!isDeadOrLeft && isOldDeath(held, heard, claimSource)) {
      apply(heard.accusedBy(heard.accuser(), MemberState.SUSPECT), ClaimSource.GOSSIP, turn);
    } else if (!isDeadOrLeft || !MemberTable.isDeadOrLeft(heard.state())) {
      unconfirmed.add(heard);
    }
  }

  /// Whether a stronger claim can be believed without asking its subject (`Rule.ASK_THE_SUBJECT`).
  /// - A suspicion is believed at once, because a live member can refute it.
  /// - Gossip that a suspect is dead is believed, because the suspect has had its time to refute.
  /// - The death of a member that is not suspect here must be checked. It may be left over from a
  ///   network split.
  /// - A claim about a new process must be checked, because the old process could not refute it.
  /// - A claim that a member has left or is restarting must be checked. Nobody would talk to the
  ///   member any more, so it might never hear the claim.
  private boolean isConfirmed(Claim held, Claim heard, ClaimSource claimSource) {
    boolean isDeath = held != null && heard.state() == MemberState.DEAD;
    if (claimSource == ClaimSource.SUBJECT
        || !isDeath && !context.rules.contains(Rule.ASK_THE_SUBJECT)) {
      return true;
    }
    if (held == null) {
      return claimSource == ClaimSource.WELCOME;
    }
    return heard.isOfSameProcess(held)
        && switch (heard.state()) {
          case ALIVE, SUSPECT -> true;
          case DEAD ->
              MemberTable.isDeadOrLeft(held.state())
                  || held.state() == MemberState.SUSPECT && claimSource == ClaimSource.GOSSIP;
          case RESTARTING, LEFT -> false;
        };
  }

  /// Whether a suspect is dead in another member's table. That may be an old death, so it only
  /// confirms the suspicion.
  private static boolean isOldDeath(Claim held, Claim heard, ClaimSource claimSource) {
    return heard.state() == MemberState.DEAD
        && held.state() == MemberState.SUSPECT
        && claimSource != ClaimSource.GOSSIP
        && heard.isOfSameProcess(held);
  }

  /// A claim of equal evidence: another accuser, or newer metadata of the subject.
  private void applyEqual(Claim held, Claim heard, ClaimSource claimSource, MembershipTurn turn) {
    if (held.state() == MemberState.SUSPECT) {
      if (suspicions.confirm(held.subject(), heard.accuser(), turn)) {
        context.gossip.add(heard);
      }
      return;
    }
    if (claimSource == ClaimSource.GOSSIP) {
      context.gossip.heardAgain(heard);
    }
    if (isNewerData(held, heard, claimSource)) {
      context.table.put(heard);
    }
  }

  /// Whether metadata of equal evidence is newer: it is the subject's own answer, or its epoch is
  /// higher, or it comes from the subject with the same epoch.
  private static boolean isNewerData(Claim held, Claim heard, ClaimSource claimSource) {
    if (claimSource == ClaimSource.SUBJECT) {
      return !heard.metadata().equals(held.metadata());
    }
    int byEpoch = Long.compare(heard.metadata().epoch(), held.metadata().epoch());
    return heard.isOfSameProcess(held)
        && (byEpoch > 0
            || byEpoch == 0
                && claimSource == ClaimSource.SENDER
                && !heard.metadata().equals(held.metadata()));
  }

  private void adopt(Claim held, Claim claim, ClaimSource claimSource, MembershipTurn turn) {
    NodeId subject = claim.subject();
    context.table.put(claim);
    suspicions.end(subject, turn);
    awayUntil.remove(subject);
    recordStateChange(held, claim, turn);
    switch (claim.state()) {
      case SUSPECT -> {
        suspicions.begin(claim, context.size(), turn);
        if (claimSource == ClaimSource.GOSSIP) {
          newSuspects.add(claim);
        }
      }
      case RESTARTING -> awayUntil.put(subject, turn.nanos() + absenceNanos(claim));
      case ALIVE, DEAD, LEFT -> {}
    }
    if (claimSource != ClaimSource.WELCOME) {
      spread(held, claim);
    }
    announce(held, claim, turn);
  }

  /// Queues a claim for gossip. A stronger alive claim of the same run gets the priority of a
  /// refutation. The member has probably refuted an accusation, even if that accusation never
  /// arrived here.
  private void spread(Claim held, Claim claim) {
    boolean refutes =
        claim.state() == MemberState.ALIVE && held != null && claim.run() == held.run();
    if (refutes) {
      context.gossip.addRefutation(claim);
    } else {
      context.gossip.add(claim);
    }
  }

  private void recordStateChange(Claim held, Claim claim, MembershipTurn turn) {
    if (claim.state() == MemberState.ALIVE) {
      stateSince.remove(claim.subject());
    } else if (held == null || held.state() != claim.state()) {
      stateSince.put(claim.subject(), turn.nanos());
    }
  }

  private long absenceNanos(Claim claim) {
    long most = context.settings.repair().absenceMax().toNanos();
    return claim.absence().compareTo(context.settings.repair().absenceMax()) < 0
        ? claim.absence().toNanos()
        : most;
  }

  private static void announce(Claim held, Claim claim, MembershipTurn turn) {
    Optional<MemberState> before = Optional.ofNullable(held).map(Claim::state);
    if (before.isEmpty() || before.get() != claim.state()) {
      turn.announce(
          new Event.MemberChanged(claim.subject(), claim.metadata().name(), before, claim.state()));
    }
  }
}
