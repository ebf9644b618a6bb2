package io.trefoil.core.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.LogHead;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.watch.protocol.ReplicaStatus;
import io.trefoil.core.watch.protocol.WatchAlarm;
import io.trefoil.core.watch.protocol.WatchMessage;
import io.trefoil.core.watch.protocol.WatchSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// One random run of three watch machines over a model of the registers. Packets are lost, doubled
/// and late, the logs may be short, and watchers of overlapping keys come, go and change their
/// node. Each key is written only a few times, so no later write hides a missed change.
final class WatchRun {
  private static final long MILLI = 1_000_000;
  private static final int WRITING_MILLIS = 8_000;
  private static final int CALM_MILLIS = 40_000;

  private record Due(long nanos, long order, Runnable work) {}

  private final PriorityQueue<Due> queue =
      new PriorityQueue<>(Comparator.comparingLong(Due::nanos).thenComparingLong(Due::order));
  private final Random random;
  private final List<Voter> voters;
  private final List<Watcher> watchers = new ArrayList<>();
  private final Map<Long, Watcher> connected = new HashMap<>();

  /// Since when the voters differ in each key.
  private final Map<Key, Long> pending = new TreeMap<>();

  private long nanos;
  private long serial;
  private int ballots;
  private int writes;
  int resumed;

  WatchRun(long seed) {
    random = new Random(seed * 0x9e3779b97f4a7c15L);
    var memory = TestPools.ofHeap(8L * List.of(40_000, 200_000, 10_000_000).get(random.nextInt(3)));
    voters = IntStream.rangeClosed(1, 3).mapToObj(id -> new Voter(id, memory)).toList();
  }

  /// @throws AssertionError if a watcher is told changes out of order, or lacks one at the end
  void run() {
    write();
    for (int left = 12; left > 0; left--) {
      var watcher = new Watcher();
      watchers.add(watcher);
      after(random.nextInt(WRITING_MILLIS), watcher::start);
    }
    while (nanos < (WRITING_MILLIS + CALM_MILLIS) * MILLI) {
      Due next = queue.remove();
      nanos = next.nanos;
      next.work.run();
    }
    for (Watcher watcher : watchers) {
      Map<Key, Version> expected = new TreeMap<>();
      voters.getFirst().held.forEach((key, held) -> expected.put(key, held.version()));
      expected.keySet().removeIf(key -> !watcher.keys.contains(key));
      assertEquals(expected, watcher.copy, watcher.keys.toString());
    }
  }

  private boolean isCalm() {
    return nanos > WRITING_MILLIS * MILLI;
  }

  private void after(long millis, Runnable work) {
    queue.add(new Due(nanos + millis * MILLI, serial++, work));
  }

  /// Delivers something to or from a voter: once, twice or never.
  private void carry(Voter voter, Runnable delivery) {
    int luck = isCalm() ? 99 : random.nextInt(100);
    for (int copies = luck < 3 ? 0 : luck < 8 ? 2 : 1; copies > 0; copies--) {
      boolean isLate = !isCalm() && random.nextInt(20) == 0;
      after(random.nextInt(isLate ? 1_500 : voter.delayMillis), delivery);
    }
  }

  private String recentKey() {
    return "k" + Math.max(0, writes / 3 - random.nextInt(4));
  }

  private void write() {
    writes++;
    HeldKey change = WatchFixture.change(recentKey(), ++ballots);
    voters.forEach(voter -> carry(voter, () -> voter.accept(change)));
    if (!isCalm()) {
      after(random.nextInt(60), this::write);
    }
  }

  private static Optional<HeldKey> latest(Key key, List<Voter> some) {
    return some.stream()
        .map(voter -> voter.held.get(key))
        .filter(Objects::nonNull)
        .max(Comparator.comparing(HeldKey::accepted));
  }

  /// Reads a key at a quorum, and has that quorum accept it again if they differ or it is forced.
  private Optional<HeldKey> read(Key key, boolean isForced) {
    List<Voter> quorum = new ArrayList<>(voters);
    Collections.shuffle(quorum, random);
    Voter third = quorum.removeLast();
    Optional<HeldKey> found = latest(key, quorum);
    if (found.isPresent()
        && (isForced
            || !quorum.stream().allMatch(each -> found.get().equals(each.held.get(key))))) {
      var ballot = WatchFixture.change(key.text(), ++ballots).accepted();
      var again = new HeldKey(key, ballot, found.get().version(), false, 0);
      quorum.forEach(voter -> voter.accept(again));
      carry(third, () -> third.accept(again));
    }
    return found;
  }

  /// Copies the latest record of a key to all voters, as stabilization does.
  private void repair(Key key) {
    latest(key, voters).ifPresent(held -> voters.forEach(voter -> voter.accept(held)));
    pending.remove(key);
  }

  private final class Voter implements ReplicaStatus {
    final NodeId id;
    final WatchMachine machine;
    final Map<Key, HeldKey> held = new TreeMap<>();
    final Map<WatchAlarm, Long> alarms = new HashMap<>();
    final int delayMillis = random.nextInt(3) == 0 ? 400 : 5;

    Voter(int number, MemoryPool memory) {
      var set = ReplicaSet.of(1, List.of(new NodeId(1), new NodeId(2), new NodeId(3)));
      OnePartition directory = () -> set;
      id = new NodeId(number);
      machine =
          new WatchMachine(
              new WatchSettings(number, memory, Rule.ALL),
              directory,
              this,
              key -> after(5, () -> read(key, true)),
              (_, _) -> {});
    }

    void accept(HeldKey change) {
      Key key = change.key();
      if (!held.containsKey(key) || change.accepted().above(held.get(key).accepted())) {
        held.put(key, change);
        if (pending.putIfAbsent(key, nanos) == null) {
          after(random.nextInt(3_000), () -> repair(key));
        }
        machine.recorder().record(change);
        machine.changed(change, false, new Now(nanos, 0), this::perform);
      }
    }

    void handle(Input<WatchMessage, WatchAlarm> input) {
      machine.on(input, new Now(nanos, 0), this::perform);
    }

    void perform(Effect<WatchMessage, WatchAlarm, LogHead> effect) {
      if (effect instanceof Effect.Send(var to, WatchMessage message)) {
        Voter other = voters.get((int) to.id().bits() - 1);
        carry(
            message instanceof WatchMessage.Follow ? other : this,
            () -> other.handle(new Input.Heard<>(WatchFixture.peer(id), message)));
      } else if (effect instanceof Effect.Wake(WatchAlarm alarm, var delay)) {
        Long number = serial;
        alarms.put(alarm, number);
        Runnable ring =
            () -> {
              if (alarms.remove(alarm, number)) {
                handle(new Input.Fired<>(alarm, 0));
              }
            };
        queue.add(new Due(nanos + delay.toNanos(), serial++, ring));
      } else if (effect instanceof Effect.Cancel(WatchAlarm alarm)) {
        alarms.remove(alarm);
      } else if (effect instanceof Effect.Announce(Event.OfWatch(var numbers, var event))) {
        for (long number : numbers) {
          after(
              0, () -> Optional.ofNullable(connected.get(number)).ifPresent(it -> it.take(event)));
        }
      }
    }

    @Override
    public List<Integer> neverComplete() {
      return List.of();
    }

    @Override
    public boolean wasComplete(int partition) {
      return true;
    }

    @Override
    public boolean wasVoter(int partition, long epoch) {
      return true;
    }

    @Override
    public OptionalLong settledUntilNanos(Now now) {
      return OptionalLong.of(pending.values().stream().reduce(nanos, Math::min));
    }
  }

  private final class Watcher {
    final Map<Key, Version> copy = new TreeMap<>();
    final Map<Key, Version> told = new HashMap<>();
    WatchedKeys keys;
    Optional<String> position = Optional.empty();
    long connection;

    void start() {
      String key = recentKey();
      keys =
          random.nextBoolean()
              ? new WatchedKeys.One(new Key(key))
              : new WatchedKeys.WithPrefix(key.substring(0, 1 + random.nextInt(key.length())));
      connect();
    }

    void connect() {
      Voter node = voters.get(random.nextInt(voters.size()));
      long own = serial++;
      connection = own;
      connected.put(own, this);
      tell(node, new Command.Watch(own, keys, position, false, 5_000));
      if (!isCalm()) {
        after(
            random.nextInt(random.nextBoolean() ? 300 : 4_000),
            () -> {
              tell(node, new Command.Unwatch(own));
              leave(own);
            });
      }
    }

    void leave(long number) {
      if (connected.remove(number) != null) {
        after(random.nextInt(random.nextInt(4) == 0 ? 3_000 : 10), this::connect);
      }
    }

    void take(WatchEvent event) {
      switch (event) {
        case WatchEvent.Began(boolean isResumed, String now) -> {
          position = Optional.of(now);
          if (isResumed) {
            resumed++;
          } else {
            list();
          }
        }
        case WatchEvent.Changed changed -> {
          changed.changes().forEach(this::take);
          position = Optional.of(changed.position());
        }
        case WatchEvent.CaughtUp(String now) -> position = Optional.of(now);
        case WatchEvent.Failed _ -> leave(connection);
      }
    }

    void take(KeyChange change) {
      Version before = told.put(change.key(), change.version());
      assertTrue(
          before == null || before.compareTo(change.version()) <= 0,
          () -> keys + ": " + change + " after " + before);
      copy.put(change.key(), change.version());
    }

    void list() {
      copy.clear();
      told.clear();
      IntStream.rangeClosed(0, writes / 3)
          .mapToObj(number -> new Key("k" + number))
          .filter(keys::contains)
          .forEach(key -> read(key, false).ifPresent(held -> copy.put(key, held.version())));
    }

    private static void tell(Voter node, Command command) {
      node.handle(new Input.Told<>(new Notice.Commanded(command)));
    }
  }
}
