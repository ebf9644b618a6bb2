package io.trefoil.core.register.proposer;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/// A hash of what a change asks for: its kind, condition, arguments and time to live. It tells a
/// retry from a different request with the same Idempotency-Key. The hash is stored, so it must
/// stay the same from one release to the next.
public final class Fingerprint {
  private Fingerprint() {}

  /// The fingerprint of a change or a transaction.
  public static long of(Request request) {
    return Key.hash(describe(request).getBytes(StandardCharsets.UTF_8));
  }

  private static String describe(Request request) {
    Condition condition =
        request.operation() instanceof Operation.Change change
            ? change.condition()
            : new Condition.Always();
    String wording = request.namesCondition() ? " if " : " ";
    return request.ttlMillis()
        + wording
        + describe(condition)
        + " "
        + describe(request.operation());
  }

  private static String describe(Condition condition) {
    return switch (condition) {
      case Condition.Always() -> "always";
      case Condition.Absent() -> "absent";
      case Condition.Present() -> "present";
      case Condition.VersionIn(var versions) -> versions.toString();
    };
  }

  private static String describe(Operation operation) {
    return switch (operation) {
      case Operation.Put(_, Value value, _) ->
          "put " + Key.hash(value.bytes()) + " " + value.contentType();
      case Operation.Add add -> "add " + add.amount() + " " + add.min() + " " + add.max();
      case Operation.Call call -> "call " + Key.hash(call.program());
      case Operation.Check check -> "check " + describe(check.condition());
      case OperationList list ->
          list.operations().stream()
              .map(each -> Key.hash(each.operation().key().utf8()) + " " + describe(each))
              .collect(Collectors.joining("\n"));
      case Operation.Delete _,
          Operation.Expire _,
          Operation.Get _,
          Operation.Inspect _,
          Operation.Transaction _,
          TransactionStep _ ->
          operation.kind().label();
    };
  }
}
