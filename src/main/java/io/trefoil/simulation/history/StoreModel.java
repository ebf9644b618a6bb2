package io.trefoil.simulation.history;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Outcome;
import io.trefoil.redis.program.Program;
import io.trefoil.redis.program.ProgramTransaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// How several keys behave if calls come one at a time. The operations of a transaction follow each
/// other without anything in between, not even an expiry.
record StoreModel(KeyModel model) {
  /// The states that a call can leave behind; none if it cannot have ended as it did. A call with
  /// an unknown outcome is taken as done.
  List<Map<Key, KeyState>> after(ClientCall call, Map<Key, KeyState> state) {
    List<Map<Key, KeyState>> found = List.of(state);
    for (Key key : call.keys()) {
      found = step(found, key, before -> model.foundBy(call, before));
    }
    if (call.operation() instanceof ProgramTransaction transaction) {
      return found.stream()
          .flatMap(each -> run(transaction.program(), call, each).stream())
          .toList();
    }
    return call.isRolledBack()
        ? found.stream().filter(each -> !run(call, List.of(each)).isEmpty()).toList()
        : run(call, found);
  }

  private Optional<Map<Key, KeyState>> run(
      Program program, ClientCall call, Map<Key, KeyState> state) {
    var programs = new ProgramModel(model.clockErrorMillis(), call, state);
    Outcome expected = new Outcome.Unchanged(programs.run(program));
    Map<Key, KeyState> next = new LinkedHashMap<>(state);
    next.putAll(programs.written());
    return Optional.of(next)
        .filter(_ -> call.isUnknown() || call.outcome().equals(Optional.of(expected)));
  }

  private List<Map<Key, KeyState>> run(ClientCall call, List<Map<Key, KeyState>> found) {
    List<Map<Key, KeyState>> states = found;
    for (ClientCall part : call.parts()) {
      states = step(states, part.operation().key(), before -> model.after(part, before));
    }
    return states;
  }

  private static List<Map<Key, KeyState>> step(
      List<Map<Key, KeyState>> states, Key key, Function<KeyState, List<KeyState>> change) {
    List<Map<Key, KeyState>> next = new ArrayList<>(2);
    for (Map<Key, KeyState> state : states) {
      for (KeyState changed : change.apply(state.get(key))) {
        var copy = new LinkedHashMap<>(state);
        copy.put(key, changed);
        next.add(copy);
      }
    }
    return next;
  }
}
