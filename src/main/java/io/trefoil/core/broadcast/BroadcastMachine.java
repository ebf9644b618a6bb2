package io.trefoil.core.broadcast;

import io.trefoil.core.broadcast.protocol.BroadcastAlarm;
import io.trefoil.core.broadcast.protocol.BroadcastMessage;
import io.trefoil.core.broadcast.protocol.BroadcastMessage.Answers;
import io.trefoil.core.broadcast.protocol.BroadcastMessage.Requests;
import io.trefoil.core.broadcast.protocol.BroadcastTurn;
import io.trefoil.core.broadcast.sender.BroadcastSender;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Machine;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Value;
import io.trefoil.core.register.protocol.ClusterDirectory;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Brings a request to the hosts of all members, and their answers back (docs/internals/redis.md).
/// It does not look into either.
///
/// A process hears each request at most once, and those of one sender in their order (FIFO
/// broadcast). It misses requests only if their sender fails, or cannot reach it for a long time.
/// It then hears [BroadcastMessage#GAP] instead. Nothing is stored.
public final class BroadcastMachine implements Machine<BroadcastMessage, BroadcastAlarm, Void> {

  /// The latest batch of a sender.
  ///
  /// @param number under which the host answers it
  /// @param answers empty until then
  private record Received(
      Peer from, long run, long batch, long number, Optional<List<Value>> answers) {

    void sendAnswers(BroadcastTurn turn) {
      answers.ifPresent(all -> turn.send(from, new Answers(run, batch, all)));
    }
  }

  private final NodeId self;
  private final Supplier<Optional<ClusterMap>> map;
  private final BroadcastSender sender;
  private final Map<NodeId, Received> latest = new LinkedHashMap<>();
  private long heard;

  /// @param run rises with each start of the node
  /// @param map gives the map in force
  public BroadcastMachine(
      NodeId self, long run, ClusterDirectory directory, Supplier<Optional<ClusterMap>> map) {
    this.self = self;
    this.map = map;
    this.sender = new BroadcastSender(run, directory);
  }

  @Override
  public void on(
      Input<BroadcastMessage, BroadcastAlarm> input,
      Now now,
      Sink<BroadcastMessage, BroadcastAlarm, Void> out) {
    var turn = new BroadcastTurn(now, out);
    switch (input) {
      case Input.Told(Notice.Commanded(Command.Broadcast command)) -> send(command, turn);
      case Input.Told(Notice.Commanded(Command.AnswerBroadcasts command)) -> answer(command, turn);
      case Input.Heard(Peer from, Requests requests) -> receive(from, requests, turn);
      case Input.Heard(Peer from, Answers answers) -> sender.answered(from.id(), answers, turn);
      case Input.Fired(BroadcastAlarm alarm, long late) -> {
        if (map.get().filter(known -> known.contains(alarm.receiver())).isEmpty()) {
          sender.forget(alarm.receiver());
        }
        sender.due(alarm.receiver(), late, turn);
      }
      case Input.Told(_),
          Input.Asked(_, _, _),
          Input.Persisted(_),
          Input.Fetched(_, _),
          Input.Scanned(_, _),
          Input.Unreadable(_, _) -> {
        // Broadcasts have nothing to do with keys or the disk.
      }
    }
  }

  private void send(Command.Broadcast command, BroadcastTurn turn) {
    Set<NodeId> receivers = new LinkedHashSet<>(List.of(self));
    map.get().ifPresent(known -> known.members().forEach(member -> receivers.add(member.id())));
    sender.send(command, receivers, map.get().map(ClusterMap::council).orElse(List.of()), turn);
  }

  private void receive(Peer from, Requests requests, BroadcastTurn turn) {
    Received last = latest.get(from.id());
    if (last == null
        || requests.run() > last.run
        || requests.run() == last.run && requests.batch() > last.batch) {
      latest.put(
          from.id(),
          new Received(from, requests.run(), requests.batch(), ++heard, Optional.empty()));
      turn.announce(new Event.BroadcastsHeard(heard, from.id(), requests.items()));
    } else {
      last.sendAnswers(turn);
    }
  }

  private void answer(Command.AnswerBroadcasts command, BroadcastTurn turn) {
    Received last = latest.get(command.sender());
    if (last != null && last.number == command.number()) {
      var answered =
          new Received(
              last.from, last.run, last.batch, last.number, Optional.of(command.answers()));
      latest.put(command.sender(), answered);
      answered.sendAnswers(turn);
    }
  }
}
