package io.trefoil.simulation.history;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Maps values and versions to the writes that made them. Every write of a history has a unique
/// value, so a read shows which write it saw. Versions are known from the answers to writes and
/// from reads.
final class Identities {

  private final Map<Value, Integer> states = new LinkedHashMap<>();
  private final Map<Version, Integer> versions = new LinkedHashMap<>();
  private final Map<Integer, Version> told = new LinkedHashMap<>();

  /// Reads the calls on one key.
  ///
  /// @throws Contradiction if the answers contradict each other in any order
  Identities(List<ClientCall> calls) throws Contradiction {
    for (int i = 0; i < calls.size(); i++) {
      if (calls.get(i).operation() instanceof Operation.Put(var _, var value, var _)
          && states.put(value, i + 1) != null) {
        throw new IllegalArgumentException(
            "two writes of the history have the same value: " + calls.get(i));
      }
    }
    for (int i = 0; i < calls.size(); i++) {
      learn(calls.get(i), i + 1);
    }
  }

  /// Answers that contradict each other in any order.
  static final class Contradiction extends Exception {
    private static final long serialVersionUID = 1;

    Contradiction(String sentence) {
      super(sentence);
    }
  }

  /// The state in which a key shows this record.
  int state(Optional<Record> shown) {
    return shown.flatMap(Record::value).map(states::get).orElse(0);
  }

  /// The states in which a key can show this record. A refusal that is told again has only the
  /// version.
  BitSet states(Optional<Record> shown) {
    return shown.isPresent() && shown.get().value().isEmpty()
        ? possible(shown.get().version())
        : only(state(shown));
  }

  /// The states that the write with this version can have made. If no answer told the version
  /// together with a value, that is any write whose version is not known.
  BitSet possible(Version version) {
    if (versions.containsKey(version)) {
      return known(version);
    }
    var untold = new BitSet();
    states.values().stream().filter(state -> !told.containsKey(state)).forEach(untold::set);
    return untold;
  }

  /// The state made by the write with this version; none if no such write is known.
  BitSet known(Version version) {
    return versions.containsKey(version) ? only(versions.get(version)) : new BitSet();
  }

  private static BitSet only(int state) {
    var one = new BitSet();
    one.set(state);
    return one;
  }

  private void learn(ClientCall call, int state) throws Contradiction {
    if (call.outcome().isEmpty()) {
      return;
    }
    switch (call.outcome().get()) {
      case Outcome.Found(var record) -> learn(call, record);

      case Outcome.Done(var version, var _, _) -> {
        if (call.operation() instanceof Operation.Put) {
          bind(call, version, state);
        }
      }
      case Outcome.Refused _,
          Outcome.Invalid _,
          Outcome.Inspected _,
          Outcome.NotDone _,
          Outcome.Unknown _ -> {
        // Shows nothing that must hold.
      }
    }
  }

  private void learn(ClientCall call, Optional<Record> shown) throws Contradiction {
    if (shown.flatMap(Record::value).isEmpty()) {
      return;
    }
    Integer state = states.get(shown.get().value().get());
    if (state == null) {
      throw new Contradiction("a value was shown that nobody wrote: " + call);
    }
    bind(call, shown.get().version(), state);
  }

  private void bind(ClientCall call, Version version, int state) throws Contradiction {
    Integer other = versions.putIfAbsent(version, state);
    if (other != null && other != state) {
      throw new Contradiction("two writes have one version: " + call);
    }
    Version before = told.putIfAbsent(state, version);
    if (before != null && !before.equals(version)) {
      throw new Contradiction("one write has two versions, " + before + " before and now: " + call);
    }
  }
}
