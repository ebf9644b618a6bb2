package io.trefoil.simulation.history;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.redis.program.ProgramTransaction;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Which values go with which versions, by the answers to puts and to all reads, stale ones too.
/// Every put of a history has a unique value, so a read shows which put it saw. Sums may repeat,
/// and programs may write any value.
final class Identities {

  private final Set<Value> written = new LinkedHashSet<>();
  private final Map<Version, Value> values = new LinkedHashMap<>();
  private final Map<Value, Version> versions = new LinkedHashMap<>();

  /// For values of puts: a version that they have in every valid order.
  private final Map<Value, Version> needed = new LinkedHashMap<>();

  private final boolean hasSums;
  private final boolean hasPrograms;

  /// A new expiry gives a value another version.
  private final boolean hasNewExpiries;

  /// Reads the calls on one key.
  ///
  /// @throws Contradiction if the answers contradict each other in any order
  Identities(List<ClientCall> calls) throws Contradiction {
    hasSums = calls.stream().anyMatch(call -> call.operation() instanceof Operation.Add);
    hasPrograms =
        calls.stream()
            .anyMatch(
                call ->
                    call.operation() instanceof Operation.Call
                        || call.operation() instanceof ProgramTransaction);
    hasNewExpiries = calls.stream().anyMatch(call -> call.operation() instanceof Operation.Expire);
    for (ClientCall call : calls) {
      if (call.operation() instanceof Operation.Put put && !written.add(put.value())) {
        throw new IllegalArgumentException(
            "two writes of the history have the same value: " + call);
      }
    }
    for (ClientCall call : calls) {
      learn(call);
    }
  }

  /// Answers that contradict each other in any order.
  static final class Contradiction extends Exception {

    private static final long serialVersionUID = 1;

    Contradiction(String message) {
      super(message);
    }
  }

  /// Whether a step replaces a value that a later answer shows, and that nothing can bring back.
  boolean losesNeededValue(KeyState before, KeyState after) {
    return !before.value().equals(after.value())
        && before
            .value()
            .map(needed::get)
            .filter(version -> version.compareTo(before.version()) > 0)
            .isPresent();
  }

  private void learn(ClientCall call) throws Contradiction {
    Outcome outcome = call.outcome().orElse(null);
    if (outcome instanceof Outcome.Done done && call.operation() instanceof Operation.Put put) {
      bind(call, done.version(), put.value());
    } else if (outcome instanceof Outcome.Found(var shown, _)
        && shown.flatMap(Record::value).isPresent()) {
      bind(call, shown.get().version(), shown.get().value().get());
    }
  }

  private void bind(ClientCall call, Version version, Value value) throws Contradiction {
    if (!values.computeIfAbsent(version, _ -> value).equals(value)) {
      throw new Contradiction("two writes have one version: " + call);
    }
    if (hasPrograms || hasSums && value.contentType().equals(KeyModel.SUM_TYPE)) {
      return;
    }
    if (!written.contains(value)) {
      throw new Contradiction("a value was shown that nobody wrote: " + call);
    }
    Version before = versions.computeIfAbsent(value, _ -> version);
    if (!hasNewExpiries && !before.equals(version)) {
      throw new Contradiction("one write has two versions, " + before + " before and now: " + call);
    }
    needed.put(value, version);
  }
}
