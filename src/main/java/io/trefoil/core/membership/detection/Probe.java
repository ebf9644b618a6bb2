package io.trefoil.core.membership.detection;

import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.core.model.NodeId;
import java.time.Duration;

/// One probe under way: pings, then relays, then its failure, at times fixed when it began.
final class Probe {

  /// The step that is due next.
  enum Step {
    /// The first ping.
    PING,
    /// Another ping, because there was no answer.
    REPEAT,
    /// Other members are asked to ping the target.
    RELAYS,
    /// The probe failed.
    FAIL
  }

  /// What follows if the probe fails.
  enum Purpose {
    /// The target becomes suspect, or the suspicion is confirmed.
    DETECT,
    /// Nothing: the target is suspect already and will be declared dead soon.
    FINAL
  }

  final long number;
  final Purpose purpose;
  final Claim target;
  final long startNanos;
  int relaysAsked;
  int nacks;
  private final MembershipSettings settings;
  private final int slowdown;
  private int pings;
  private boolean relaysDue = true;

  /// @param target the member to probe, with the claim that was held or received at the start
  /// @param slowdown 1 + local health score
  Probe(
      long number,
      Purpose purpose,
      Claim target,
      MembershipSettings settings,
      int slowdown,
      long startNanos) {
    this.number = number;
    this.purpose = purpose;
    this.target = target;
    this.settings = settings;
    this.slowdown = slowdown;
    this.startNanos = startNanos;
  }

  NodeId subject() {
    return target.subject();
  }

  /// Takes the step that is due.
  Step next() {
    Step taken = due();
    switch (taken) {
      case PING, REPEAT -> pings++;
      case RELAYS -> relaysDue = false;
      case FAIL -> {}
    }
    return taken;
  }

  /// When the following step is due.
  long dueNanos() {
    return switch (due()) {
      case PING, REPEAT -> at(nextPing());
      case RELAYS -> at(settings.probe().relayAfter());
      case FAIL -> endNanos();
    };
  }

  /// When the probe fails without an answer.
  long endNanos() {
    return at(settings.period());
  }

  private Step due() {
    if (pings == 0) {
      return Step.PING;
    }
    if (relaysDue && nextPing().compareTo(settings.probe().relayAfter()) >= 0) {
      return Step.RELAYS;
    }
    return nextPing().compareTo(settings.period()) < 0 ? Step.REPEAT : Step.FAIL;
  }

  private Duration nextPing() {
    return settings.probe().pingEvery().multipliedBy(pings);
  }

  private long at(Duration offset) {
    return startNanos + offset.toNanos() * slowdown;
  }
}
