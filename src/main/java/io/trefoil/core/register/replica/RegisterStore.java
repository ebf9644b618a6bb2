package io.trefoil.core.register.replica;

import io.trefoil.core.machine.Check;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.AcceptedChange;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.register.protocol.LocalReplicas.WriteListener;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.register.replica.RegisterCache.Entry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A replica's registers in memory and on disk. Loads them on demand, writes their new states, and
/// delays each answer until the state that it depends on is durable.
public final class RegisterStore {

  /// What a request or a write takes beside its value, while it waits for the disk.
  private static final int WAITING_BYTES = 500;

  /// What goes on when the disk has answered: a register was loaded (it may have left memory
  /// again), or a state is durable.
  @FunctionalInterface
  public interface Continuation {
    void resume(RegisterTurn turn);
  }

  private record Loading(int partition, Key key, long erasures, List<Continuation> waiting) {}

  private record Persisting(
      Entry entry,
      Register state,
      boolean isCopied,
      boolean isNews,
      List<Continuation> continuations) {}

  private final ReplicaTable replicaTable;
  private final Set<Rule> rules;
  private final KeyCounter counter;
  private final RegisterCache cache;
  private final Map<Long, Loading> loading = new LinkedHashMap<>();
  private final Map<Key, Loading> loadingByKey = new LinkedHashMap<>();
  private final Map<Long, Persisting> persisting = new LinkedHashMap<>();
  private final Map<Long, Continuation> writing = new LinkedHashMap<>();
  private final Map<Integer, Long> erasures = new LinkedHashMap<>();
  private final List<WriteListener> listeners = new ArrayList<>();
  private final long mostWaiting;
  private List<AcceptedChange> changes = new ArrayList<>();

  /// What the requests and writes hold that wait for the disk.
  private long waitingBytes;

  private long requestIds;

  /// @param cacheBytes about how much memory the registers may take, and what waits for the disk as
  ///   much again
  /// @param cachedRegisters how many are kept at most, beside those that are being written
  public RegisterStore(
      ReplicaTable replicaTable,
      KeyCounter counter,
      Set<Rule> rules,
      long cacheBytes,
      int cachedRegisters) {
    this.cache = new RegisterCache(cacheBytes, cachedRegisters);
    this.mostWaiting = cacheBytes;
    this.counter = counter;
    this.replicaTable = replicaTable;
    this.rules = rules;
  }

  /// Adds a listener for the writes from now on.
  public void listen(WriteListener listener) {
    listeners.add(listener);
  }

  /// The register, if it is in memory.
  public Optional<Entry> find(Key key) {
    return cache.find(key);
  }

  /// Whether so much waits for the disk that a replica should take nothing more. What it does not
  /// take is lost for its sender, as if the network had dropped it.
  boolean isBehind() {
    return waitingBytes > mostWaiting;
  }

  /// The same as [#load], for a message of another node. It counts as waiting, with its value.
  void load(int partition, Key key, int valueBytes, Continuation continuation, RegisterTurn turn) {
    int bytes = WAITING_BYTES + valueBytes;
    waitingBytes += bytes;
    load(
        partition,
        key,
        later -> {
          waitingBytes -= bytes;
          continuation.resume(later);
        },
        turn);
  }

  /// Loads a register that is not in memory.
  public void load(int partition, Key key, Continuation continuation, RegisterTurn turn) {
    Loading under = loadingByKey.get(key);
    if (under == null) {
      under = new Loading(partition, key, erasuresOf(partition), new ArrayList<>());
      loading.put(++requestIds, under);
      loadingByKey.put(key, under);
      turn.fetch(requestIds, partition, key);
    }
    under.waiting().add(continuation);
  }

  /// The disk has read a register. If its replica was erased meanwhile, it is read again.
  public void fetched(long requestId, Register register, RegisterTurn turn) {
    Loading load = loaded(requestId);
    if (load.erasures() == erasuresOf(load.partition())) {
      boolean remembers = rules.contains(Rule.REMEMBER_PROMISES);
      Register known = remembers ? register : register.promising(register.accepted());
      cache.load(load.partition(), load.key(), known);
    }
    load.waiting().forEach(each -> each.resume(turn));
  }

  /// The disk cannot read a register: the replica is damaged, unless it was erased meanwhile. The
  /// requests that waited go on, and find that out.
  public void unreadable(long requestId, RegisterTurn turn) {
    if (!rules.contains(Rule.ABSTAIN_WHEN_DAMAGED)) {
      fetched(requestId, Register.EMPTY, turn);
      return;
    }
    Loading load = loaded(requestId);
    if (load.erasures() == erasuresOf(load.partition()) && replicaTable.damage(load.partition())) {
      turn.announce(new Event.ReplicaDamaged(load.partition()));
    }
    load.waiting().forEach(each -> each.resume(turn));
  }

  private Loading loaded(long requestId) {
    Loading load = loading.remove(requestId);
    Check.that(load != null, () -> "a fetch is answered once: " + requestId);
    loadingByKey.remove(load.key());
    return load;
  }

  /// Moves a register on to a new state, and writes it.
  ///
  /// @param isNews whether watchers are told
  void persist(Entry entry, Register state, boolean isNews, RegisterTurn turn) {
    persist(entry, state, false, isNews, turn);
  }

  /// The same for a record that another voter had accepted.
  public void install(Entry entry, Register state, RegisterTurn turn) {
    persist(entry, state, true, !IdempotencyRow.isRow(entry.key), turn);
  }

  private void persist(
      Entry entry, Register state, boolean isCopied, boolean isNews, RegisterTurn turn) {
    writeBegan(entry, state);
    Indexed before = Indexed.of(entry.latest);
    cache.advance(entry, state);
    waitingBytes += bytesOf(state);
    long requestId = ++requestIds;
    entry.requestId = requestId;
    persisting.put(requestId, new Persisting(entry, state, isCopied, isNews, new ArrayList<>(1)));
    turn.persist(requestId, new RegisterWrite.Changed(entry.partition, entry.key, before, state));
  }

  private void writeBegan(Entry entry, Register state) {
    counter.change(entry.partition, entry.key, entry.latest, state);
    for (WriteListener listener : listeners) {
      listener.writeBegan(entry.partition, entry.key, entry.latest, state);
    }
  }

  private void writeEnded(Entry entry) {
    for (WriteListener listener : listeners) {
      listener.writeEnded(entry.partition);
    }
  }

  /// Answers once all states of the register so far are on disk.
  void answer(Entry entry, Continuation answer, RegisterTurn turn) {
    if (rules.contains(Rule.PERSIST_BEFORE_ANSWER)) {
      whenDurable(entry, answer, turn);
    } else {
      answer.resume(turn);
    }
  }

  /// Continues once all states of the register so far are on disk.
  public void whenDurable(Entry entry, Continuation then, RegisterTurn turn) {
    if (entry.unpersisted == 0) {
      then.resume(turn);
    } else {
      persisting.get(entry.requestId).continuations().add(then);
    }
  }

  /// Writes something other than a register's state, and continues once it is on disk.
  public void write(RegisterWrite write, Continuation then, RegisterTurn turn) {
    writing.put(++requestIds, then);
    turn.persist(requestIds, write);
  }

  /// Forgets a register that has nothing unwritten.
  ///
  /// @param replica its partition from now on
  void forget(Entry entry, PartitionReplica replica, RegisterTurn turn) {
    writeBegan(entry, Register.EMPTY);
    cache.remove(entry);
    Record record = entry.latest.record().orElseThrow();
    write(
        new RegisterWrite.Collected(replica, entry.key, Indexed.of(entry.latest)),
        _ -> {
          writeEnded(entry);
          if (record.value().isPresent()) {
            changes.add(new AcceptedChange(entry.partition, expired(entry), false));
          }
        },
        turn);
  }

  private static HeldKey expired(Entry entry) {
    return HeldKey.of(new StoredRegister(entry.key, entry.latest)).expired();
  }

  /// The changes of records that have become durable since the last call.
  public List<AcceptedChange> takeChanges() {
    List<AcceptedChange> taken = changes;
    changes = taken.isEmpty() ? taken : new ArrayList<>();
    return taken;
  }

  /// Forgets all registers of a partition whose replica is being erased. An accept that is still
  /// being written is answered all the same: it was accepted before.
  public void erase(int partition) {
    erasures.merge(partition, 1L, Long::sum);
    cache.removeAll(partition);
    counter.clear(partition);
    listeners.forEach(listener -> listener.erased(partition));
  }

  /// Makes room if a register has grown.
  public void resize(Entry entry) {
    cache.resize(entry);
  }

  /// A write is on disk.
  public void persisted(long requestId, RegisterTurn turn) {
    Continuation then = writing.remove(requestId);
    if (then != null) {
      then.resume(turn);
      return;
    }
    Persisting done = persisting.remove(requestId);
    Check.that(done != null, () -> "a write is persisted once: " + requestId);
    waitingBytes -= bytesOf(done.state());
    if (done.isNews() && done.state().accepted().above(done.entry().durable().accepted())) {
      HeldKey held = HeldKey.of(new StoredRegister(done.entry().key, done.state()));
      changes.add(new AcceptedChange(done.entry().partition, held, done.isCopied()));
    }
    cache.persisted(done.entry(), done.state());
    writeEnded(done.entry());
    done.continuations().forEach(each -> each.resume(turn));
  }

  private static int bytesOf(Register register) {
    return WAITING_BYTES + register.memoryBytes();
  }

  /// How often a partition's replica was erased in this run.
  public long erasuresOf(int partition) {
    return erasures.getOrDefault(partition, 0L);
  }
}
