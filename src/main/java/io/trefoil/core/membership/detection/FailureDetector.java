package io.trefoil.core.membership.detection;

import io.trefoil.core.membership.detection.Probe.Purpose;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipAlarm.PeriodBegan;
import io.trefoil.core.membership.protocol.MembershipAlarm.ProbeOverdue;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.membership.protocol.MembershipTurn;
import io.trefoil.core.membership.state.ClaimRules;
import io.trefoil.core.membership.state.SwimContext;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Probes members: one in each period, and in addition those that others suspect or report dead.
public final class FailureDetector {

  private static final int MAX_SKIPPED = 4;

  /// The most probes of one member at a time. Each claim about it could start one.
  private static final int MAX_PROBES = 4;

  private final SwimContext context;
  private final ClaimRules rules;
  private final Map<Long, Probe> probes = new LinkedHashMap<>();

  /// The same probes by target. After a split there can be as many as members.
  private final Map<NodeId, List<Probe>> bySubject = new LinkedHashMap<>();

  /// The number of the present period.
  private long period;

  public FailureDetector(SwimContext context, ClaimRules rules) {
    this.context = context;
    this.rules = rules;
  }

  /// Probes the next member and sets the alarm for the next period.
  public void periodBegan(MembershipTurn turn) {
    turn.wake(new PeriodBegan(), context.health.scale(context.settings.period()));
    period = periodAfter(period, turn.now().wallMillis());
    for (int skipped = 0; skipped < MAX_SKIPPED; skipped++) {
      Claim target = context.schedule.target(period, skipped);
      if (target == null) {
        return;
      }
      if (!rules.isAway(target, turn)) {
        begin(target, Purpose.DETECT, turn);
        return;
      }
    }
  }

  /// The number of the period that begins now. All nodes compute the same number from the wall
  /// clock. A node with a health score above 0 has longer periods, and adds one for each instead.
  /// Otherwise its number could rise by the number of other members each time, and the node would
  /// always probe the same member.
  private long periodAfter(long last, long wallMillis) {
    return context.health.score() > 0
        ? last + 1
        : Math.floorDiv(wallMillis, context.settings.period().toMillis());
  }

  /// Probes a member that others suspect. Each member does so with a probability chosen such that a
  /// few of all members probe it. So a suspicion is confirmed or refuted within one period in
  /// clusters of any size, without flooding the suspect.
  public void probeSuspect(Claim suspect, MembershipTurn turn) {
    int others = Math.max(1, context.table.live() - 1);
    boolean probed = bySubject.containsKey(suspect.subject());
    if (!probed && context.random.nextInt(others) < context.settings.suspicion().secondProbes()) {
      begin(suspect, Purpose.DETECT, turn);
    }
  }

  /// Probes a member that others report as dead, left or restarting. If it does not answer, it is
  /// restarting or becomes suspect.
  public void verifyAbsence(Claim absence, MembershipTurn turn) {
    List<Probe> under = probesOf(absence.subject());
    boolean asked = under.stream().anyMatch(p -> p.target.compareEvidence(absence) >= 0);
    if (!asked && under.size() < MAX_PROBES) {
      begin(absence, Purpose.DETECT, turn);
    }
  }

  /// Probes a suspect once more before it is declared dead. Where many packets are lost, a
  /// refutation that spreads by gossip alone reaches some members too late.
  public void finalProbe(NodeId suspect, MembershipTurn turn) {
    Claim held = context.table.get(suspect);
    boolean called = probesOf(suspect).stream().anyMatch(p -> p.purpose == Purpose.FINAL);
    if (!called && held != null && held.state() == MemberState.SUSPECT) {
      begin(held, Purpose.FINAL, turn);
    }
  }

  /// The next step of a probe is due. If its target has answered another request meanwhile, the
  /// probe succeeds instead.
  public void overdue(long number, MembershipTurn turn) {
    Probe probe = probes.get(number);
    if (probe == null) {
      return;
    }
    // An accusation stands until its subject refutes it, so the subject must get the pings.
    if (probe.target.state() == MemberState.ALIVE
        && context.signs.showsLife(probe.subject(), probe.startNanos)) {
      acknowledged(number, probe.subject(), turn);
    } else {
      step(probe, turn);
    }
  }

  /// A probe's target answered, directly or through a relay.
  ///
  /// @return false if there is no such probe
  public boolean acknowledged(long number, NodeId responder, MembershipTurn turn) {
    Probe probe = probes.get(number);
    if (probe == null || !probe.subject().equals(responder)) {
      return false;
    }
    end(probe, turn);
    context.health.improve();
    rules.isolationDetector().targetAnswered();
    return true;
  }

  /// A relay did not reach the target. When all relays have said so, the probe fails at once.
  public void nacked(long number, MembershipTurn turn) {
    Probe probe = probes.get(number);
    if (probe == null) {
      return;
    }
    rules.isolationDetector().relayAnswered();
    if (++probe.nacks == probe.relaysAsked) {
      fail(probe, turn);
    }
  }

  /// Another node answered a probe's ping.
  ///
  /// @return the member that the ping was meant for; empty if there is no such probe
  public Optional<Peer> wrongTarget(long number, NodeId meant, MembershipTurn turn) {
    Probe probe = probes.get(number);
    if (probe == null || !probe.subject().equals(meant)) {
      return Optional.empty();
    }
    end(probe, turn);
    return Optional.of(SwimContext.peerOf(probe.target));
  }

  /// Drops all probes under way, because their time passed while this process was paused.
  public void abandon(MembershipTurn turn) {
    List.copyOf(probes.values()).forEach(probe -> end(probe, turn));
  }

  private List<Probe> probesOf(NodeId subject) {
    return bySubject.getOrDefault(subject, List.of());
  }

  private void begin(Claim target, Purpose purpose, MembershipTurn turn) {
    long number = context.nextNumber();
    int slowdown = 1 + context.health.score();
    Probe probe = new Probe(number, purpose, target, context.settings, slowdown, turn.nanos());
    probes.put(number, probe);
    bySubject.computeIfAbsent(probe.subject(), _ -> new ArrayList<>(1)).add(probe);
    step(probe, turn);
  }

  private void step(Probe probe, MembershipTurn turn) {
    switch (probe.next()) {
      case PING ->
          turn.send(SwimContext.peerOf(probe.target), context.ping(probe.number, probe.target));
      case REPEAT ->
          turn.send(
              SwimContext.peerOf(probe.target),
              context.pingWithoutGossip(probe.number, probe.target));
      case RELAYS -> {
        switch (probe.purpose) {
          case DETECT -> askRelays(probe, turn);
          case FINAL -> {
            end(probe, turn);
            return;
          }
        }
      }
      case FAIL -> {
        fail(probe, turn);
        return;
      }
    }
    turn.wakeAt(new ProbeOverdue(probe.number), probe.dueNanos());
  }

  private void askRelays(Probe probe, MembershipTurn turn) {
    Duration left = Duration.ofNanos(Math.max(0, probe.endNanos() - turn.nanos()));
    Duration timeout = left.truncatedTo(ChronoUnit.MILLIS);
    List<Claim> relays =
        context.table.sample(
            context.settings.probe().relays(),
            c -> c.state() == MemberState.ALIVE && !c.subject().equals(probe.subject()),
            context.random);
    for (Claim relay : relays) {
      List<Claim> gossip = context.gossipFor(relay.subject());
      turn.send(
          SwimContext.peerOf(relay),
          new MembershipMessage.Relay(
              probe.number, SwimContext.peerOf(probe.target), timeout, gossip));
    }
    probe.relaysAsked = relays.size();
  }

  /// A relay that did not answer at all points to a problem of this node rather than of the target
  /// (Lifeguard).
  private void fail(Probe probe, MembershipTurn turn) {
    end(probe, turn);
    context.health.worsen(
        probe.relaysAsked == 0 ? 1 : Math.max(0, probe.relaysAsked - probe.nacks));
    if (probe.nacks == 0) {
      rules.isolationDetector().probeUnanswered();
    }
    rules.probeFailed(probe.target, turn);
  }

  private void end(Probe probe, MembershipTurn turn) {
    probes.remove(probe.number);
    bySubject.computeIfPresent(
        probe.subject(),
        (_, under) -> {
          under.remove(probe);
          return under.isEmpty() ? null : under;
        });
    turn.cancel(new ProbeOverdue(probe.number));
  }
}
