package io.trefoil.simulation.history;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// All requests and answers of a run's clients, in the order in which they happened.
public final class History {

  private static final int WATCHER = 2_000;

  private final List<ClientCall> calls = new ArrayList<>();

  /// What watchers were told of each key, as reads that began before everything else.
  private final Map<Key, Map<Version, ClientCall>> told = new LinkedHashMap<>();

  private final List<SnapshotRead> snapshots = new ArrayList<>();
  private long moments;

  /// Records a request whose value, if it writes one, never expires.
  ///
  /// @param nanos virtual time
  /// @return the call's number, for [#complete]
  public int invoke(int client, int coordinator, Operation operation, long nanos) {
    return invoke(client, coordinator, Request.of(operation), nanos);
  }

  /// Records a request.
  ///
  /// @param nanos virtual time
  /// @return the call's number, for [#complete]
  public int invoke(int client, int coordinator, Request request, long nanos) {
    var invoked = new CallTime(++moments, nanos);
    calls.add(
        new ClientCall(
            client,
            coordinator,
            request.operation(),
            request.ttlMillis(),
            request.timeoutMillis(),
            invoked,
            Optional.empty(),
            List.of()));
    return calls.size() - 1;
  }

  /// Records an answer.
  ///
  /// @param call the number from [#invoke]; completed once at most
  /// @param nanos virtual time
  public void complete(int call, Outcome outcome, long nanos) {
    ClientCall open = calls.get(call);
    if (open.returned().isPresent()) {
      throw new IllegalStateException("this call was answered before: " + open);
    }
    calls.set(call, open.returning(new CallTime(++moments, nanos), outcome));
  }

  /// Records an answer to one request of a call that is repeated under its Idempotency-Key. The
  /// first answer that says how the operation ended completes the call. Each later one must say the
  /// same. What else is answered tells only about that request.
  ///
  /// @param call the number from [#invoke]
  /// @param nanos virtual time
  public void answer(int call, Outcome outcome, long nanos) {
    if (outcome instanceof Outcome.Done
        || outcome instanceof Outcome.Unchanged
        || outcome instanceof Outcome.Transacted
        || outcome instanceof Outcome.Refused
        || outcome instanceof Outcome.Invalid) {
      if (calls.get(call).returned().isEmpty()) {
        complete(call, outcome, nanos);
      } else {
        calls.set(call, calls.get(call).repeating(new CallTime(++moments, nanos), outcome));
      }
    }
  }

  /// Records that a watcher was told a value. So it was the current one at some time before, and
  /// later reads see this value or a newer one.
  ///
  /// @param nanos virtual time
  public void tell(Key key, Version version, long nanos) {
    told.computeIfAbsent(key, _ -> new LinkedHashMap<>())
        .computeIfAbsent(version, _ -> telling(key, version, nanos));
  }

  private ClientCall telling(Key key, Version version, long nanos) {
    var read = new Operation.Get(key, Consistency.LINEARIZABLE);
    var found = new Outcome.Found(Optional.of(Record.tombstone(version)));
    var beginning = new CallTime(0, 0);
    return new ClientCall(WATCHER, 0, read, 0, 0, beginning, Optional.empty(), List.of())
        .returning(new CallTime(++moments, nanos), found);
  }

  /// A new point in the history, after all that has been recorded.
  public CallTime now(long nanos) {
    return new CallTime(++moments, nanos);
  }

  /// Records what a snapshot has shown.
  public void add(SnapshotRead snapshot) {
    snapshots.add(snapshot);
  }

  /// The snapshots that were read to their end.
  public List<SnapshotRead> snapshots() {
    return List.copyOf(snapshots);
  }

  /// One call, by its number from [#invoke].
  public ClientCall call(int number) {
    return calls.get(number);
  }

  /// All calls in the order of their invocation.
  public List<ClientCall> calls() {
    return List.copyOf(calls);
  }

  /// The calls in groups that have no key in common: the keys of a transaction are in one group.
  public Map<Set<Key>, List<ClientCall>> byGroup() {
    Map<Key, Set<Key>> groups = new LinkedHashMap<>();
    for (ClientCall call : calls) {
      Set<Key> group = new TreeSet<>(call.keys());
      call.keys().forEach(key -> group.addAll(groups.getOrDefault(key, Collections.emptySet())));
      group.forEach(key -> groups.put(key, group));
    }
    Map<Key, List<ClientCall>> byKey = byKey();
    Map<Set<Key>, List<ClientCall>> byGroup = new LinkedHashMap<>();
    groups.forEach(
        (key, group) ->
            byGroup
                .computeIfAbsent(group, _ -> new ArrayList<>())
                .addAll(byKey.getOrDefault(key, List.of())));
    byGroup
        .values()
        .forEach(each -> each.sort(Comparator.comparingLong(call -> call.invoked().order())));
    return byGroup;
  }

  /// The calls by their first key, with keys in the order of their first call. What watchers were
  /// told comes first.
  public Map<Key, List<ClientCall>> byKey() {
    var keys = new LinkedHashMap<Key, List<ClientCall>>();
    for (ClientCall call : calls) {
      keys.computeIfAbsent(
              call.operation().key(),
              key -> new ArrayList<>(told.getOrDefault(key, new LinkedHashMap<>()).values()))
          .add(call);
    }
    return keys;
  }
}
