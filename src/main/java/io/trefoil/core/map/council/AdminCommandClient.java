package io.trefoil.core.map.council;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.map.consensus.MapTurn;
import io.trefoil.core.map.consensus.Outbox;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.MapMessage.Answered;
import io.trefoil.core.map.protocol.MapMessage.ChangeStatus;
import io.trefoil.core.map.protocol.MapMessage.MayStop;
import io.trefoil.core.map.protocol.MapMessage.Replicate;
import io.trefoil.core.map.protocol.MapMessage.Survey;
import io.trefoil.core.map.protocol.MapMessage.Surveyed;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;

/// The commands that an operator gave to this node. Each one is sent to the steward again until
/// there is an answer.
public final class AdminCommandClient {

  /// After this time the operator is told that there was no answer.
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Outbox outbox;
  private final ToLongBiFunction<NodeId, MapTurn> nonces;
  private final Function<Command, Optional<NodeId>> recipient;
  private final TreeMap<Long, Given> open = new TreeMap<>();

  /// @param nonces the nonce that a council member gave to this node; 0 for none
  /// @param recipient the node that carries a command out; empty while it is not known
  public AdminCommandClient(
      Outbox outbox,
      ToLongBiFunction<NodeId, MapTurn> nonces,
      Function<Command, Optional<NodeId>> recipient) {
    this.recipient = recipient;
    this.outbox = outbox;
    this.nonces = nonces;
  }

  private record Given(Command.OfSteward command, long sinceNanos) {}

  /// Whether a command is not answered yet.
  public boolean isWaiting() {
    return !open.isEmpty();
  }

  /// Sends a command to the steward. If no steward is known yet, [#round] sends it later.
  public void give(Command.OfSteward command, MapTurn turn) {
    open.put(command.number(), new Given(command, turn.nanos()));
    send(command, turn);
  }

  private void send(Command.OfSteward command, MapTurn turn) {
    recipient
        .apply(command)
        .ifPresent(
            node -> outbox.send(node, message(command, nonces.applyAsLong(node, turn)), turn));
  }

  private static MapMessage message(Command.OfSteward command, long nonce) {
    return switch (command) {
      case Command.Decommission(long number, var name) ->
          new ChangeStatus(number, name, MemberStatus.LEAVING, nonce);
      case Command.Recommission(long number, var name) ->
          new ChangeStatus(number, name, MemberStatus.ACTIVE, nonce);
      case Command.GiveUp(long number, var name) ->
          new ChangeStatus(number, name, MemberStatus.LOST, nonce);
      case Command.SetReplication(long number, int replicas) ->
          new Replicate(number, replicas, nonce);
      case Command.Open(long number, long replaces, var descent) ->
          new MapMessage.Open(number, replaces, nonce, descent);
      case Command.ForceCouncil(long number, var givenUp) ->
          new MapMessage.Force(number, givenUp, nonce);
      case Command.PrepareStop(long number, var name, boolean isDryRun) ->
          new MayStop(number, name, nonce, isDryRun);
      case Command.Survey(long number, int partition, boolean withConditions) ->
          new Survey(number, partition, withConditions);
    };
  }

  /// Sends unanswered commands again. A command that is too old is answered with a refusal.
  public void round(MapTurn turn) {
    for (var entry : new ArrayList<>(open.entrySet())) {
      var given = entry.getValue();
      if (turn.nanos() - given.sinceNanos > TIMEOUT.toNanos()) {
        answered(new Answered(entry.getKey(), unanswered()), turn);
      } else {
        send(given.command, turn);
      }
    }
  }

  /// Whether the steward reports a forced council that this node's map does not show yet. The
  /// answer is then ignored, and the command repeated.
  public boolean isAhead(Answered answer, ClusterMap map) {
    return answer.refusal().isEmpty()
        && open.get(answer.number()) instanceof Given(Command.ForceCouncil(_, var givenUp), _)
        && !map.hasGivenUp(givenUp);
  }

  /// Announces the steward's answer as an [Event.CommandAnswered]. A duplicate answer is ignored.
  public void answered(Answered answer, MapTurn turn) {
    if (open.remove(answer.number()) != null) {
      turn.announce(new Event.CommandAnswered(answer.number(), answer.refusal()));
    }
  }

  /// Announces the steward's answer as an [Event.Surveyed]. A duplicate answer is ignored.
  public void surveyed(Surveyed answer, MapTurn turn) {
    if (open.remove(answer.number()) != null) {
      turn.announce(
          new Event.Surveyed(
              answer.number(),
              answer.nodeUsages(),
              answer.complete(),
              answer.outdated(),
              answer.conditions()));
    }
  }

  private static Optional<String> unanswered() {
    return Optional.of("the steward did not confirm it within %d s".formatted(TIMEOUT.toSeconds()));
  }
}
