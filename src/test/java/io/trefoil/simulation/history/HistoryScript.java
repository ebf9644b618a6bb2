package io.trefoil.simulation.history;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Builds histories of one key by hand. Values are words, and each word is written under its own
/// version. Versions rise in the order in which their words are first used for one.
final class HistoryScript {

  static final Key KEY = new Key("k");

  private final History history = new History();
  private final Map<String, Version> versions = new LinkedHashMap<>();

  History history() {
    return history;
  }

  int read() {
    return ask(new Operation.Get(KEY, Consistency.LINEARIZABLE));
  }

  int put(String word) {
    return put(word, new Condition.Always());
  }

  int create(String word) {
    return put(word, new Condition.Absent());
  }

  int update(String word) {
    return put(word, new Condition.Present());
  }

  int swap(String before, String word) {
    return put(word, new Condition.VersionIn(List.of(version(before))));
  }

  int delete() {
    return ask(new Operation.Delete(KEY, new Condition.Present()));
  }

  int delete(String before) {
    return ask(new Operation.Delete(KEY, new Condition.VersionIn(List.of(version(before)))));
  }

  int put(String word, Condition condition) {
    return ask(new Operation.Put(KEY, value(word), condition));
  }

  HistoryScript done(int call) {
    Operation operation = history.calls().get(call).operation();
    String word =
        operation instanceof Operation.Put(var _, var value, var _)
            ? word(value)
            : "tombstone " + call;
    return end(call, new Outcome.Done(version(word), 2));
  }

  HistoryScript found(int call, String word) {
    return end(call, new Outcome.Found(record(word)));
  }

  HistoryScript refused(int call, String word) {
    return end(call, new Outcome.Refused(record(word).map(Record::version)));
  }

  int add(long amount) {
    return ask(new Operation.Add(KEY, amount, 20, new Condition.Always()));
  }

  HistoryScript summed(int call, long sum) {
    return end(call, sum(call, sum));
  }

  Outcome sum(int call, long sum) {
    return new Outcome.Done(version("sum " + call), 2, Optional.of(value(Long.toString(sum))));
  }

  /// A watcher is told this value.
  HistoryScript told(String word) {
    history.tell(KEY, version(word), 0);
    return this;
  }

  HistoryScript notDone(int call) {
    return end(call, new Outcome.NotDone(new Outcome.Reason.NoQuorum(List.of())));
  }

  HistoryScript unknown(int call) {
    return end(call, new Outcome.Unknown(new Outcome.Reason.Forgotten()));
  }

  HistoryScript end(int call, Outcome outcome) {
    history.complete(call, outcome, 0);
    return this;
  }

  Optional<String> violation() {
    return Linearizability.violation(history);
  }

  Version version(String word) {
    var at = HybridTimestamp.ofMillis(1 + versions.size());
    return versions.computeIfAbsent(
        word, _ -> new Version(new Ballot(1, at, new NodeId(1), versions.size())));
  }

  static Value value(String word) {
    return Value.of(word.getBytes(StandardCharsets.UTF_8));
  }

  static String word(Value value) {
    return new String(value.bytes(), StandardCharsets.UTF_8);
  }

  /// What a key shows; nothing for the empty word.
  Optional<Record> record(String word) {
    return word.isEmpty() ? Optional.empty() : Optional.of(Record.of(version(word), value(word)));
  }

  int ask(Operation operation) {
    return history.invoke(0, 0, operation, 0);
  }
}
