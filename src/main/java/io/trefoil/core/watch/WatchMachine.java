package io.trefoil.core.watch;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Machine;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.LogHead;
import io.trefoil.core.model.table.StoredLog;
import io.trefoil.core.register.protocol.ChangeRecorder;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.watch.client.ChangeFollower;
import io.trefoil.core.watch.client.ValueReader;
import io.trefoil.core.watch.protocol.KeyReader;
import io.trefoil.core.watch.protocol.KeyRewriter;
import io.trefoil.core.watch.protocol.ReplicaStatus;
import io.trefoil.core.watch.protocol.WatchAlarm;
import io.trefoil.core.watch.protocol.WatchMessage;
import io.trefoil.core.watch.protocol.WatchSettings;
import io.trefoil.core.watch.protocol.WatchTurn;
import io.trefoil.core.watch.server.ChangeServer;
import java.util.function.Predicate;

/// The state machine for watches (docs/internals/watch.md). It plays two roles: a [ChangeServer]
/// gives this node's changes to the nodes that have watchers, and a [ChangeFollower] collects the
/// changes of all voters for this node's watchers.
///
/// A watch starts with [Command.Watch] and ends with [Command.Unwatch]. Its events leave as
/// [Event.OfWatch].
public final class WatchMachine implements Machine<WatchMessage, WatchAlarm, LogHead> {

  private final ClusterDirectory directory;
  private final ChangeFollower follower;
  private final ChangeServer server;
  private final ValueReader values;

  /// @param directory the voters of each partition
  /// @param replicas the state of this node's replicas
  /// @param rewriter settles writes that only some voters have accepted
  /// @param reader reads the values for watchers that want them
  public WatchMachine(
      WatchSettings settings,
      ClusterDirectory directory,
      ReplicaStatus replicas,
      KeyRewriter rewriter,
      KeyReader reader) {
    this.directory = directory;
    this.follower = new ChangeFollower(settings, directory, rewriter);
    this.server = new ChangeServer(settings, replicas, directory::epoch);
    this.values = new ValueReader(reader, settings.memory());
  }

  /// Continues the change log that the previous run has kept on disk. Call this before the first
  /// input.
  public void restore(StoredLog log) {
    server.restore(log);
  }

  /// The log, for the registers to record each change when its write begins.
  public ChangeRecorder recorder() {
    return server.recorder();
  }

  /// See [ChangeServer#watchedKeys].
  public Predicate<Key> watchedKeys() {
    return server.watchedKeys();
  }

  /// Shows the oldest recorded change to the followers. The change must be on disk already, because
  /// followers count it as this voter's vote.
  ///
  /// @param isMissed whether the change was copied into a replica that is not complete
  public void changed(
      HeldKey change, boolean isMissed, Now now, Sink<WatchMessage, WatchAlarm, LogHead> out) {
    server.changed(change, isMissed, new WatchTurn(now, out));
  }

  /// Whether [#readValues] has something to do.
  public boolean hasValuesToRead() {
    return values.hasWork();
  }

  /// Sends the events whose values have been read, and starts the next reads. This calls the
  /// register machine, so it must not be called while that machine is handling an input.
  public void readValues(Now now, Sink<WatchMessage, WatchAlarm, LogHead> out) {
    WatchTurn turn = new WatchTurn(now, out);
    values.proceed(number -> follower.end(number, turn), turn);
  }

  /// A turn that diverts watch events through the [ValueReader], so that the follower need not know
  /// about values.
  private WatchTurn addingValues(Now now, Sink<WatchMessage, WatchAlarm, LogHead> out) {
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
      Input<WatchMessage, WatchAlarm> input, Now now, Sink<WatchMessage, WatchAlarm, LogHead> out) {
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
      case Input.Told(Notice.Started _) -> server.started(turn);
      case Input.Told(Notice.MapAdopted _) -> {
        server.mapAdopted(turn);
        follower.mapAdopted(turn);
      }
      case Input.Told(Notice _) -> {
        // Other notices do not affect watchers.
      }
      case Input.Persisted<?, ?> _,
          Input.Fetched<?, ?> _,
          Input.Scanned<?, ?> _,
          Input.Unreadable<?, ?> _,
          Input.Asked<?, ?> _ ->
          Check.that(false, "watchers wait for no disk, and come as commands");
    }
  }
}
