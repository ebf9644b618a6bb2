package io.trefoil.simulation.lab;

import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Machine;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.membership.Swim;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipAlarm;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.membership.protocol.SignsOfLife;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.node.Node;
import io.trefoil.core.node.NodeSettings;
import io.trefoil.core.node.RecoveredState;
import io.trefoil.core.node.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// A node with membership only: the product's [Swim] in the product's envelopes, without map,
/// registers and clock. Ten thousand of them fit into one process.
final class MembershipNode implements Machine<Envelope, Alarm, Write> {

  private static final long CLUSTER = Node.clusterHash("simulated");

  private final Swim swim;
  private final NodeId id;
  private final long run;
  private final List<Claim> table;

  /// @param table the claims that it receives when it starts, as from a seed; empty if it has to
  ///   join
  MembershipNode(
      NodeSettings settings, RecoveredState recoveredState, long seed, List<Claim> table) {
    this.id = recoveredState.id();
    this.run = recoveredState.run();
    this.table = table;
    NodeMetadata metadata = metadata(settings.name(), settings.address());
    this.swim =
        new Swim(
            id,
            run,
            metadata,
            settings.membership(),
            SignsOfLife.NONE,
            Rule.ALL,
            new SplittableRandom(seed));
  }

  /// The metadata of the node at an address.
  static NodeMetadata metadata(String name, Address address) {
    return new NodeMetadata(name, address, "", 1, address.host() + ":8080", ClusterVersion.NEWEST);
  }

  @Override
  public void on(Input<Envelope, Alarm> input, Now now, Sink<Envelope, Alarm, Write> out) {
    switch (input) {
      case Input.Heard(Peer from, Envelope envelope) ->
          feed(new Input.Heard<>(from, message(envelope)), now, out);
      case Input.Fired(Alarm alarm, long late) ->
          feed(new Input.Fired<>(((Alarm.OfMembership) alarm).alarm(), late), now, out);
      case Input.Told(Notice notice) -> {
        feed(new Input.Told<>(notice), now, out);
        if (notice instanceof Notice.Started && !table.isEmpty()) {
          welcome(now, out);
        }
      }
      case Input.Persisted<?, ?> _,
          Input.Fetched<?, ?> _,
          Input.Scanned<?, ?> _,
          Input.Unreadable<?, ?> _,
          Input.Asked<?, ?> _ ->
          Check.that(false, "membership has no disk and no clients");
    }
  }

  /// Asks another node as a seed, and receives the answer at once.
  private void welcome(Now now, Sink<Envelope, Alarm, Write> out) {
    Claim host = table.get(table.getFirst().subject().equals(id) ? 1 : 0);
    var from = new Peer(host.subject(), host.metadata().address());
    List<Long> numbers = new ArrayList<>();
    swim.on(
        new Input.Told<>(new Notice.SeedsResolved(List.of(from.address()))),
        now,
        effect -> {
          if (effect instanceof Effect.Send(_, MembershipMessage.Join(long number, _))) {
            numbers.add(number);
          }
        });
    var welcome = new MembershipMessage.Welcome(numbers.getFirst(), host, table);
    feed(new Input.Heard<>(from, welcome), now, out);
  }

  private static MembershipMessage message(Envelope envelope) {
    return ((Message.OfMembership) envelope.message()).message();
  }

  private void feed(
      Input<MembershipMessage, MembershipAlarm> input, Now now, Sink<Envelope, Alarm, Write> out) {
    swim.on(input, now, effect -> out.emit(outer(effect)));
  }

  private Effect<Envelope, Alarm, Write> outer(
      Effect<MembershipMessage, MembershipAlarm, Void> effect) {
    return switch (effect) {
      case Effect.Send(Peer to, MembershipMessage message) ->
          new Effect.Send<>(to, enveloped(to, message));
      case Effect.Wake(MembershipAlarm alarm, var after) ->
          new Effect.Wake<>(new Alarm.OfMembership(alarm), after);
      case Effect.Cancel(MembershipAlarm alarm) ->
          new Effect.Cancel<>(new Alarm.OfMembership(alarm));
      case Effect.Announce(Event event) -> new Effect.Announce<>(event);
      case Effect.Persist<?, ?, ?> _,
          Effect.Fetch<?, ?, ?> _,
          Effect.Scan<?, ?, ?> _,
          Effect.Reply<?, ?, ?> _ ->
          throw new IllegalStateException("membership has no disk and no clients");
    };
  }

  private Envelope enveloped(Peer to, MembershipMessage message) {
    return new Envelope(
        CLUSTER,
        id,
        run,
        to.id(),
        0,
        HybridTimestamp.ZERO,
        ClockReading.NONE,
        new Message.OfMembership(message));
  }
}
