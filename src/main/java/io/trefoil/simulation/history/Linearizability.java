package io.trefoil.simulation.history;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.history.Identities.Contradiction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Decides exactly whether a history is linearizable: whether each key has an order of its
/// operations that is consistent with real time and explains every answer.
/// - An operation with an unknown outcome or without an answer took effect at some time after its
///   request, however late, or never.
/// - An operation that was not done never takes effect.
/// - A refusal shows the current version, as a read does.
/// - Each change does what [KeyModel] says, and has its reply, or its cause for being invalid.
/// - The versions of a key and their fencing tokens rise, also across a deletion.
/// - An operation that was repeated under its Idempotency-Key took effect once, and every answer
///   tells the same outcome.
/// - A value that has expired counts as no value. The nodes' clocks may disagree about when that
///   is, but once the value is gone, it never returns.
/// - A transaction is one operation on all its keys, so a history that passes is strictly
///   serializable. Keys that no transaction connects are independent (Herlihy and Wing, 1990), and
///   are searched separately.
/// - A value from one voter may be stale, but the key had it at some time before the answer. If
///   such a read finds no value, it counts like any other read.
public final class Linearizability {

  private Linearizability() {}

  /// Checks all keys.
  ///
  /// @return a report of the first key without such an order; empty if there is none
  /// @throws IllegalArgumentException if two writes of a key have the same value
  public static Optional<String> violation(History history) {
    for (Map.Entry<Set<Key>, List<ClientCall>> group : history.byGroup().entrySet()) {
      Optional<String> violation = violation(group.getKey(), group.getValue(), 0);
      if (violation.isPresent()) {
        return violation;
      }
    }
    return Optional.empty();
  }

  /// Checks one [group][History#byGroup] of keys, and names it in the report.
  ///
  /// @param clockErrorMillis the largest difference between the clocks of two nodes
  public static Optional<String> violation(
      Set<Key> keys, List<ClientCall> calls, long clockErrorMillis) {
    String claim =
        keys.size() == 1
            ? "key " + keys.iterator().next() + " is not linearizable: "
            : "keys " + keys + " are not strictly serializable: ";
    return violation(calls, clockErrorMillis).map(claim::concat);
  }

  /// Checks one key whose values do not expire.
  ///
  /// @param calls the calls on it, in the order of their invocation
  public static Optional<String> violation(List<ClientCall> calls) {
    return violation(calls, 0);
  }

  private static Optional<String> violation(List<ClientCall> calls, long clockErrorMillis) {
    Optional<ClientCall> twofold =
        calls.stream().filter(call -> call.differing().isPresent()).findFirst();
    if (twofold.isPresent()) {
      Outcome other = twofold.get().differing().get().outcome();
      return Optional.of(
          "one operation has two outcomes, here and "
              + Wording.of(other)
              + ": "
              + twofold.get()
              + lines(calls));
    }
    try {
      List<ClientCall> dated =
          calls.stream()
              .map(ClientCall::backdatedIfStale)
              .sorted(Comparator.comparingLong(call -> call.invoked().order()))
              .toList();
      Map<Key, List<ClientCall>> parts = partsByKey(calls);
      Map<Key, Identities> identities = new LinkedHashMap<>();
      for (Map.Entry<Key, List<ClientCall>> key : parts.entrySet()) {
        identities.put(key.getKey(), new Identities(key.getValue()));
      }
      var search = new Search(dated, new StoreModel(new KeyModel(clockErrorMillis)), identities);
      return search.succeeds()
          ? parts.values().stream().flatMap(each -> fallingFencingToken(each).stream()).findFirst()
          : Optional.of(report(calls, search.longest()));
    } catch (Contradiction contradiction) {
      return Optional.of(contradiction.getMessage() + lines(calls));
    }
  }

  /// The calls and the operations of transactions by key, without those that were rolled back.
  private static Map<Key, List<ClientCall>> partsByKey(List<ClientCall> calls) {
    Map<Key, List<ClientCall>> parts = new LinkedHashMap<>();
    for (ClientCall call : calls) {
      call.keys().forEach(key -> parts.computeIfAbsent(key, _ -> new ArrayList<>()));
      if (!call.isRolledBack()) {
        call.parts().forEach(part -> part.keys().forEach(key -> parts.get(key).add(part)));
      }
    }
    return parts;
  }

  /// The search has shown that the order of the versions is that of their writes.
  private static Optional<String> fallingFencingToken(List<ClientCall> calls) {
    List<Version> versions =
        calls.stream()
            .filter(ClientCall::isCertain)
            .flatMap(call -> call.version().stream())
            .distinct()
            .sorted()
            .toList();
    return IntStream.range(1, versions.size())
        .filter(i -> versions.get(i).fencingToken() <= versions.get(i - 1).fencingToken())
        .mapToObj(i -> "the fencing token does not rise with " + versions.get(i) + lines(calls))
        .findFirst();
  }

  private static String report(List<ClientCall> calls, List<ClientCall> longest) {
    return "no order explains these operations:"
        + lines(calls)
        + "\nthe longest order that can be explained:"
        + lines(longest);
  }

  private static String lines(List<ClientCall> calls) {
    var text = new StringBuilder();
    calls.forEach(call -> text.append("\n  ").append(call));
    return text.toString();
  }
}
