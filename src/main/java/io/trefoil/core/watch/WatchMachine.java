package io.trefoil.core.watch;

import io.trefoil.core.machine.Check;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Machine;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.watch.client.ChangeFollower;
import io.trefoil.core.watch.client.ValueReader;
import io.trefoil.core.watch.protocol.KeyReader;
import io.trefoil.core.watch.protocol.KeyRewriter;
import io.trefoil.core.watch.protocol.WatchAlarm;
import io.trefoil.core.watch.protocol.WatchMessage;
import io.trefoil.core.watch.protocol.WatchTurn;
import io.trefoil.core.watch.server.ChangeServer;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// The state machine for watches (docs/internals/protocols/watch.md). It plays two roles: a
/// [ChangeServer] gives this node's changes to the nodes that have watchers, and a [ChangeFollower]
/// collects the changes of all voters for this node's watchers.
///
/// A watch starts with [Command.Watch] and ends with [Command.Unwatch]. Its events leave as
/// [Event.OfWatch].
public final class WatchMachine implements Machine<WatchMessage, WatchAlarm, Void> {

  private final ClusterDirectory directory;
  private final ChangeFollower follower;
  private final ChangeServer server;
  private final ValueReader values;

  /// @param run identifies this run of the node, and so its change log. The plain run counter is
  ///   not enough, because it repeats if the disk is rolled back to an earlier state
  /// @param directory the voters of each partition
  /// @param gaps the partitions whose replica here is damaged or was never complete
  /// @param rewriter settles writes that only some voters have accepted
  /// @param reader reads the values for watchers that want them
  /// @param rules [Rule#ALL], except in tests that show what breaks without a rule
  public WatchMachine(
      long run,
      ClusterDirectory directory,
      Supplier<List<Integer>> gaps,
      KeyRewriter rewriter,
      KeyReader reader,
      Set<Rule> rules) {
    this.directory = directory;
    this.follower = new ChangeFollower(run, directory, rewriter, rules);
    this.server = new ChangeServer(run, gaps, directory::epoch);
    this.values = new ValueReader(reader);
  }

  /// Adds a change of a local register to this node's log. The change must be on disk already,
  /// because followers count it as this voter's vote.
  public void changed(HeldKey change, Now now, Sink<WatchMessage, WatchAlarm, Void> out) {
    server.changed(change, new WatchTurn(now, out));
  }

  /// Whether [#readValues] has something to do.
  public boolean hasValuesToRead() {
    return values.hasWork();
  }

  /// Sends the events whose values have been read, and starts the next reads. This calls the
  /// register machine, so it must not be called while that machine is handling an input.
  public void readValues(Now now, Sink<WatchMessage, WatchAlarm, Void> out) {
    WatchTurn turn = new WatchTurn(now, out);
    values.proceed(number -> follower.end(number, turn), turn);
  }

  /// A turn that diverts watch events through the [ValueReader], so that the follower need not know
  /// about values.
  private WatchTurn addingValues(Now now, Sink<WatchMessage, WatchAlarm, Void> out) {
    return new WatchTurn(
        now,
        effect -> {
          if (effect instanceof Effect.Announce<?, ?, ?>(Event.OfWatch delivery)) {
            values.take(delivery, new WatchTurn(now, out));
          } else {
            out.emit(effect);
          }
        });
  }

  @Override
  public void on(
      Input<WatchMessage, WatchAlarm> input, Now now, Sink<WatchMessage, WatchAlarm, Void> out) {
    WatchTurn turn = addingValues(now, out);
    switch (input) {
      case Input.Heard(Peer from, WatchMessage.Follow question) -> {
        // Until the council has confirmed this node, its disk may be a rolled-back one that has
        // forgotten promises. Followers count log entries as votes, so do not answer yet.
        if (directory.mayCoordinate()) {
          server.asked(from, question, turn);
        }
      }
      case Input.Heard(Peer from, WatchMessage.Changes changes) ->
          follower.heard(from, changes, turn);
      case Input.Fired(WatchAlarm.AnswerDue _, _) -> server.answerDue(turn);
      case Input.Fired(WatchAlarm.RepeatDue(var node), _) -> follower.repeatDue(node, turn);
      case Input.Fired(WatchAlarm.CheckDue _, _) -> follower.checkDue(turn);
      case Input.Told(Notice.Commanded(Command.Watch command)) -> {
        if (command.values()) {
          values.add(command.number(), command.keys());
        }
        follower.begin(command, turn);
      }
      case Input.Told(Notice.Commanded(Command.Unwatch(long number))) -> {
        values.remove(number);
        follower.end(number, turn);
      }
      case Input.Told(Notice.MapAdopted _) -> follower.mapAdopted(turn);
      case Input.Told(Notice _) -> {
        // Watchers depend on the map alone.
      }
      case Input.Persisted<?, ?> _,
          Input.Fetched<?, ?> _,
          Input.Scanned<?, ?> _,
          Input.Unreadable<?, ?> _,
          Input.Asked<?, ?> _ ->
          Check.that(false, "watchers use no disk, and come as commands");
    }
  }
}
