package io.trefoil.core.watch;

import io.trefoil.core.OnePartition;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.watch.protocol.WatchAlarm;
import io.trefoil.core.watch.protocol.WatchMemory;
import io.trefoil.core.watch.protocol.WatchMessage;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Excerpt;
import io.trefoil.core.watch.protocol.WatchSettings;
import io.trefoil.core.watch.server.FakeReplicas;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.LongStream;

/// A node with watchers that votes for nothing itself. Nodes 1, 2 and 3 vote for all keys.
abstract class WatchFixture {
  static final WatchedKeys ALL = new WatchedKeys.WithPrefix("");

  final List<Key> rewritten = new ArrayList<>();
  final List<Event.OfWatch> events = new ArrayList<>();
  ReplicaSet voters = ReplicaSet.of(1, List.of(new NodeId(1), new NodeId(2), new NodeId(3)));
  OnePartition directory = () -> voters;
  MemoryPool memory = TestPools.large();
  WatchMachine machine = machine(Rule.ALL);
  long nanos;
  final Map<NodeId, WatchMessage.Follow> questions = new HashMap<>();
  String caughtUp = "";
  private final SequencedSet<WatchAlarm> due = new LinkedHashSet<>();

  /// The key "a" is in a partition of its own.
  record TwoPartitions(ReplicaSet voters, ReplicaSet others, List<NodeId> down)
      implements OnePartition {
    TwoPartitions(ReplicaSet voters, ReplicaSet others) {
      this(voters, others, List.of());
    }

    @Override
    public boolean isReachable(NodeId node) {
      return !down.contains(node);
    }

    @Override
    public int partitions() {
      return 2;
    }

    @Override
    public int partitionOf(Key key) {
      return key.text().equals("a") ? 0 : 1;
    }

    @Override
    public Optional<ReplicaSet> replicaSet(int partition) {
      return Optional.of(partition == 0 ? voters : others);
    }
  }

  static HeldKey expiring(HeldKey put, long atMillis) {
    return new HeldKey(put.key(), put.accepted(), put.version(), false, atMillis);
  }

  static HeldKey tombstone(HeldKey put) {
    return new HeldKey(put.key(), put.accepted(), put.version(), true, put.expiresAtMillis());
  }

  WatchEvent.Changed lastChanged() {
    return (WatchEvent.Changed) events.getLast().event();
  }

  KeyChange lastChange() {
    return lastChanged().changes().getLast();
  }

  void passSeconds(int seconds) {
    nanos += seconds * 1_000_000_000L;
    handle(new Input.Fired<>(new WatchAlarm.CheckDue(), 0));
  }

  WatchMachine machine(Set<Rule> rules) {
    return new WatchMachine(
        new WatchSettings(1, memory, rules),
        directory,
        new FakeReplicas(),
        rewritten::add,
        (_, _) -> {});
  }

  void begin() {
    watch(1, Optional.empty());
    for (int node = 1; node <= 3; node++) {
      answer(node, 1, 1, List.of());
    }
    events.clear();
  }

  /// Where a watcher is that was told of a change of "a".
  String positionAfterA() {
    begin();
    answer(1, 1, 1, List.of(change("a", 1)));
    answer(2, 1, 1, List.of(change("a", 1)));
    return lastChanged().position();
  }

  void watch(long number, Optional<String> position) {
    watch(new Command.Watch(number, ALL, position, false, 5_000));
  }

  void watch(long number, WatchedKeys keys) {
    watch(new Command.Watch(number, keys, Optional.empty(), false, 5_000));
  }

  void watch(Command.Watch command) {
    handle(new Input.Told<>(new Notice.Commanded(command)));
  }

  /// A node sends the changes of its log from a number on, and has no more.
  void answer(int node, long run, long first, List<HeldKey> changes) {
    long end = first + changes.size() - 1;
    long barrier = questions.get(new NodeId(node)).barrier();
    answer(node, changes(run, first, changes, end, List.of(), voters.epoch(), barrier));
  }

  /// An answer of a voter that has continued no log, and is not known to be fully replicated.
  static Changes changes(
      long run,
      long first,
      List<HeldKey> changes,
      long end,
      List<Integer> gaps,
      long epoch,
      long barrier) {
    return new Changes(
        run,
        first,
        excerpt(first, changes),
        0,
        0,
        end,
        gaps,
        epoch,
        barrier,
        List.of(),
        OptionalLong.empty());
  }

  /// Consecutive changes, as from a voter without a filter.
  static Excerpt excerpt(long first, List<HeldKey> changes) {
    long end = first + changes.size() - 1;
    return new Excerpt(
        first - 1,
        end,
        LongStream.rangeClosed(first, end).boxed().toList(),
        changes,
        changes.stream().mapToInt(each -> WatchMemory.bytesOf(each.key())).sum());
  }

  /// The first answer of a run that continues the log of an earlier one.
  void answerAfterRestart(int node, EarlierRun earlier, long first, List<HeldKey> changes) {
    long end = first + changes.size() - 1;
    long barrier = questions.get(new NodeId(node)).barrier();
    answer(
        node,
        new Changes(
            earlier.run() + 1,
            first,
            excerpt(first, changes),
            0,
            0,
            end,
            List.of(),
            voters.epoch(),
            barrier,
            List.of(earlier),
            OptionalLong.empty()));
  }

  void answerNothingNew() {
    for (int node = 1; node <= 3; node++) {
      var question = questions.get(new NodeId(node));
      answer(node, question.run(), question.after() + 1, List.of());
    }
  }

  /// Sends an answer as one for the filter of the last question.
  void answer(int node, Changes changes) {
    var wanted = questions.get(new NodeId(node)).wanted();
    deliver(
        node,
        new Changes(
            changes.run(),
            changes.first(),
            changes.excerpt(),
            wanted.generation(),
            wanted.version(),
            changes.end(),
            changes.gaps(),
            changes.epoch(),
            changes.barrier(),
            changes.earlier(),
            changes.settledMillis()));
  }

  void deliver(int node, Changes changes) {
    handle(new Input.Heard<>(peer(new NodeId(node)), changes));
  }

  /// Handles an input, and then the alarms that are due at once.
  void handle(Input<WatchMessage, WatchAlarm> input) {
    handleBeforeAlarms(input);
    while (!due.isEmpty()) {
      handleBeforeAlarms(new Input.Fired<>(due.removeFirst(), 0));
    }
  }

  void handleBeforeAlarms(Input<WatchMessage, WatchAlarm> input) {
    machine.on(
        input,
        new Now(nanos, nanos / 1_000_000),
        effect -> {
          if (effect instanceof Effect.Send<?, ?, ?>(Peer to, WatchMessage.Follow question)) {
            questions.put(to.id(), question);
          } else if (effect instanceof Effect.Wake(WatchAlarm alarm, var after)) {
            due.remove(alarm);
            if (after.isZero()) {
              due.add(alarm);
            }
          } else if (effect
              instanceof
              Effect.Announce<?, ?, ?>(Event.OfWatch(_, WatchEvent.CaughtUp(String position)))) {
            caughtUp = position;
          } else if (effect instanceof Effect.Announce<?, ?, ?>(Event.OfWatch event)) {
            events.add(event);
          }
        });
  }

  WatchEvent.Began lastBeginning() {
    return (WatchEvent.Began)
        events.stream()
            .map(Event.OfWatch::event)
            .filter(WatchEvent.Began.class::isInstance)
            .toList()
            .getLast();
  }

  /// The keys that were told since the last call.
  List<String> toldKeys() {
    List<String> keys =
        events.stream()
            .map(Event.OfWatch::event)
            .filter(WatchEvent.Changed.class::isInstance)
            .flatMap(event -> ((WatchEvent.Changed) event).changes().stream())
            .map(change -> change.key().text())
            .toList();
    events.clear();
    return keys;
  }

  static HeldKey change(String key, int number) {
    return change(1, key, number);
  }

  static HeldKey change(int epoch, String key, int number) {
    Ballot ballot = new Ballot(epoch, HybridTimestamp.ofMillis(number), new NodeId(1), number);
    return new HeldKey(new Key(key), ballot, new Version(ballot), false, 0);
  }

  static Peer peer(NodeId node) {
    return new Peer(node, new Address("node", 1));
  }
}
