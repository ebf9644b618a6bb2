package io.trefoil.simulation.history;

import static java.util.stream.Collectors.joining;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.redis.program.Program;
import io.trefoil.redis.program.ProgramCodec;
import io.trefoil.redis.program.ProgramTransaction;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Short texts for operations and outcomes, for readers of a report.
final class Wording {

  private static final int MAX_VALUE = 24;

  private Wording() {}

  static String of(Operation operation) {
    return switch (operation) {
      case Operation.Get(var key, var _) -> "read " + key;
      case Operation.Put(var key, var value, var condition) ->
          "put " + key + " = " + of(value) + of(condition);
      case Operation.Delete(var key, var condition) -> "delete " + key + of(condition);
      case Operation.Add add -> "add " + add.amount() + " to " + add.key() + of(add.condition());
      case Operation.Expire(var key, var condition) -> "expire " + key + of(condition);
      case Operation.Call call ->
          of(ProgramCodec.program(call.program()).program()) + of(call.condition());
      case ProgramTransaction transaction -> of(transaction.program());
      case Operation.Inspect(var key) -> "inspect " + key;
      case Operation.Check(var key, var condition, _) -> "check " + key + of(condition);
      case OperationList list ->
          list.operations().stream()
              .map(each -> of(each.operation()))
              .collect(joining("; ", "[", "]"));
      case Operation.Transaction _, TransactionStep _ -> operation.toString();
    };
  }

  private static String of(Program program) {
    return program.commands().stream()
        .map(words -> words.stream().map(word -> of(Value.of(word.array()))).collect(joining(" ")))
        .collect(joining("; "));
  }

  static String of(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Found(var record, _) -> "found " + of(record);
      case Outcome.OfStore snapshot -> snapshot.toString();
      case Outcome.Listed(var keys, _, _) -> "listed " + keys.size() + " keys";
      case Outcome.Inspected(var replicaStates) -> "inspected " + replicaStates;
      case Outcome.Done(var version, _, var reply) ->
          "done as " + version.tag() + reply.map(sum -> ", now " + of(sum)).orElse("");
      case Outcome.Unchanged(var reply) -> "unchanged, " + of(reply);
      case Outcome.Refused(var current) ->
          "refused, it holds " + current.map(Version::tag).orElse("nothing");
      case Outcome.Invalid(var cause) -> "invalid: " + cause;
      case Outcome.Transacted(var parts, _) ->
          parts.stream().map(Wording::of).collect(joining("; ", "[", "]"));
      case Outcome.NotDone(var reason) -> "not done: " + reason;
      case Outcome.Unknown(var reason) -> "unknown: " + reason;
    };
  }

  static String of(Optional<Record> record) {
    return record
        .map(r -> r.value().map(Wording::of).orElse("a tombstone") + " as " + r.version().tag())
        .orElse("nothing");
  }

  static String of(Value value) {
    String text = new String(value.bytes(), StandardCharsets.UTF_8).replaceAll("\\p{Cntrl}+", " ");
    return text.length() <= MAX_VALUE ? text : text.substring(0, MAX_VALUE) + "...";
  }

  private static String of(Condition condition) {
    return switch (condition) {
      case Condition.Always() -> "";
      case Condition.Absent() -> " if absent";
      case Condition.Present() -> " if present";
      case Condition.VersionIn(var versions) ->
          " if " + String.join(" or ", versions.stream().map(v -> v.tag()).toList());
    };
  }
}
