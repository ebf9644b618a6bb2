package io.trefoil.core.membership;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipAlarm;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.membership.protocol.SignsOfLife;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// One machine, node 1, fed by hand: every call returns the effects of that input.
public final class OneNode {

  public static final NodeId SELF = new NodeId(1);

  private Duration period = MembershipSettings.DEFAULT.period();
  public final Swim swim;
  long nanos = 1_000_000_000L;

  public OneNode() {
    this(MembershipSettings.DEFAULT);
  }

  OneNode(MembershipSettings settings) {
    swim =
        new Swim(
            SELF, 1, profile(1), settings, SignsOfLife.NONE, Rule.ALL, new SplittableRandom(1));
    told(new Notice.Started());
  }

  /// A node that holds nodes 2 to n alive, and has nothing left to spread.
  public static OneNode among(int n) {
    return among(n, MembershipSettings.DEFAULT);
  }

  static OneNode among(int n, MembershipSettings settings) {
    OneNode node = new OneNode(settings);
    for (int other = 2; other <= n; other++) {
      node.meet(alive(other, 0));
    }
    node.exhaustGossip();
    return node;
  }

  public List<Effect<MembershipMessage, MembershipAlarm, Void>> hear(
      int from, MembershipMessage m) {
    return on(new Input.Heard<>(peer(from), m));
  }

  public List<Effect<MembershipMessage, MembershipAlarm, Void>> learn(Claim... claims) {
    return hear(2, new MembershipMessage.Gossip(List.of(claims)));
  }

  /// Learns about a member, asks it, and hears the same from itself.
  ///
  /// @return the effects of the answer; empty if there was nothing to ask
  public List<Effect<MembershipMessage, MembershipAlarm, Void>> meet(Claim claim) {
    pass(MembershipSettings.DEFAULT.gossip().every());
    return sent(learn(claim), MembershipMessage.Ping.class).stream()
        .filter(ping -> ping.target().equals(claim.subject()))
        .findFirst()
        .map(ping -> hear(claim, new MembershipMessage.Ack(ping.number(), claim, List.of())))
        .orElse(List.of());
  }

  private List<Effect<MembershipMessage, MembershipAlarm, Void>> hear(
      Claim from, MembershipMessage m) {
    return on(new Input.Heard<>(new Peer(from.subject(), from.metadata().address()), m));
  }

  /// Learns that a member is suspect, and then that it is dead.
  public Claim learnDeath(int number, long incarnation, int accuser) {
    learn(accused(number, incarnation, MemberState.SUSPECT, accuser));
    Claim dead = accused(number, incarnation, MemberState.DEAD, accuser);
    learn(dead);
    return dead;
  }

  public List<Effect<MembershipMessage, MembershipAlarm, Void>> fire(MembershipAlarm alarm) {
    return on(new Input.Fired<>(alarm, 0));
  }

  List<Effect<MembershipMessage, MembershipAlarm, Void>> fireLate(
      MembershipAlarm alarm, Duration late) {
    return on(new Input.Fired<>(alarm, late.toNanos()));
  }

  public List<Effect<MembershipMessage, MembershipAlarm, Void>> told(Notice notice) {
    return on(new Input.Told<>(notice));
  }

  public void pass(Duration time) {
    nanos += time.toNanos();
  }

  public void exhaustGossip() {
    for (int round = 0; round < 200; round++) {
      fire(new MembershipAlarm.GossipDue());
    }
  }

  /// Begins the next period, when the node wants it to begin, and returns the ping it sends.
  public MembershipMessage.Ping probe() {
    pass(period);
    var effects = fire(new MembershipAlarm.PeriodBegan());
    effects.stream()
        .filter(e -> e instanceof Effect.Wake<?, ?, ?>(MembershipAlarm.PeriodBegan _, var _))
        .forEach(e -> period = ((Effect.Wake<?, ?, ?>) e).after());
    return sent(effects, MembershipMessage.Ping.class).getFirst();
  }

  /// Lets a probe run to its verdict without an answer.
  MembershipMessage.Ping failProbe() {
    MembershipMessage.Ping ping = probe();
    silence(ping);
    return ping;
  }

  /// Lets a probe under way run to its end without an answer.
  ///
  /// @return what its last step did
  List<Effect<MembershipMessage, MembershipAlarm, Void>> silence(MembershipMessage.Ping ping) {
    MembershipAlarm overdue = new MembershipAlarm.ProbeOverdue(ping.number());
    var effects = fire(overdue);
    while (effects.stream()
        .anyMatch(e -> e instanceof Effect.Wake<?, ?, ?>(var a, var _) && a.equals(overdue))) {
      effects = fire(overdue);
    }
    return effects;
  }

  /// Lets a probe under way run without an answer until it asks relays.
  ///
  /// @return what that step did
  List<Effect<MembershipMessage, MembershipAlarm, Void>> untilRelays(MembershipMessage.Ping ping) {
    var effects = fire(new MembershipAlarm.ProbeOverdue(ping.number()));
    while (sent(effects, MembershipMessage.Relay.class).isEmpty()) {
      effects = fire(new MembershipAlarm.ProbeOverdue(ping.number()));
    }
    return effects;
  }

  public MemberState stateOf(int number) {
    return swim.claimOf(new NodeId(number)).orElseThrow().state();
  }

  /// The messages of one kind among effects.
  public static <T extends MembershipMessage> List<T> sent(
      List<Effect<MembershipMessage, MembershipAlarm, Void>> effects, Class<T> kind) {
    List<T> found = new ArrayList<>();
    for (Effect<MembershipMessage, MembershipAlarm, Void> effect : effects) {
      if (effect instanceof Effect.Send<MembershipMessage, MembershipAlarm, Void>(Peer _, var m)
          && kind.isInstance(m)) {
        found.add(kind.cast(m));
      }
    }
    return found;
  }

  /// The receivers of the messages of one kind.
  static List<NodeId> receivers(
      List<Effect<MembershipMessage, MembershipAlarm, Void>> effects,
      Class<? extends MembershipMessage> kind) {
    List<NodeId> found = new ArrayList<>();
    for (Effect<MembershipMessage, MembershipAlarm, Void> effect : effects) {
      if (effect instanceof Effect.Send<MembershipMessage, MembershipAlarm, Void>(Peer to, var m)
          && kind.isInstance(m)) {
        found.add(to.id());
      }
    }
    return found;
  }

  static List<Event> announced(List<Effect<MembershipMessage, MembershipAlarm, Void>> effects) {
    List<Event> events = new ArrayList<>();
    for (Effect<MembershipMessage, MembershipAlarm, Void> effect : effects) {
      if (effect instanceof Effect.Announce<MembershipMessage, MembershipAlarm, Void>(Event e)) {
        events.add(e);
      }
    }
    return events;
  }

  /// How long after the input an alarm is set; the last setting counts.
  public static Duration wakeOf(
      List<Effect<MembershipMessage, MembershipAlarm, Void>> effects, MembershipAlarm alarm) {
    Duration found = null;
    for (Effect<MembershipMessage, MembershipAlarm, Void> effect : effects) {
      if (effect instanceof Effect.Wake<MembershipMessage, MembershipAlarm, Void>(var a, var after)
          && a.equals(alarm)) {
        found = after;
      }
    }
    if (found == null) {
      throw new AssertionError(alarm + " is not set in " + effects);
    }
    return found;
  }

  public static Claim alive(int number, long incarnation) {
    return claim(number, 1, incarnation, MemberState.ALIVE);
  }

  public static Claim claim(int number, long run, long incarnation, MemberState state) {
    return Claim.own(new NodeId(number), run, incarnation, state, profile(number));
  }

  public static Claim accused(int number, long incarnation, MemberState state, int accuser) {
    return alive(number, incarnation).accusedBy(new NodeId(accuser), state);
  }

  public static NodeMetadata profile(int number) {
    return new NodeMetadata("node-" + number, addressOf(number), "zone-a", 1, "", 1);
  }

  public static Address addressOf(int number) {
    return new Address("10.0.0." + number, 7400);
  }

  public static Peer peer(int number) {
    return new Peer(new NodeId(number), addressOf(number));
  }

  private List<Effect<MembershipMessage, MembershipAlarm, Void>> on(
      Input<MembershipMessage, MembershipAlarm> input) {
    List<Effect<MembershipMessage, MembershipAlarm, Void>> effects = new ArrayList<>();
    swim.on(input, new Now(nanos, nanos / 1_000_000), effects::add);
    return effects;
  }
}
