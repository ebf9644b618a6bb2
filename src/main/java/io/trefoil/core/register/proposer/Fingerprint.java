package io.trefoil.core.register.proposer;

import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.core.ring.RingPosition;
import java.nio.charset.StandardCharsets;

/// A hash of what a change asks for: its kind, condition, arguments and time to live. It tells a
/// retry from a different request with the same Idempotency-Key. The hash is stored, so it must
/// stay the same from one release to the next.
final class Fingerprint {

  private Fingerprint() {}

  static long of(Request request) {
    var change = (Operation.Change) request.operation();
    String condition =
        switch (change.condition()) {
          case Condition.Always() -> "always";
          case Condition.Absent() -> "absent";
          case Condition.Present() -> "present";
          case Condition.VersionIn(var versions) -> versions.toString();
        };
    String function =
        switch (change) {
          case Operation.Put(_, Value value, _) ->
              "put " + RingPosition.hash(value.bytes()) + " " + value.contentType();
          case Operation.Add add -> "add " + add.amount();
          case Operation.Call call -> "call " + RingPosition.hash(call.program());
          case Operation.Delete _ -> "delete";
          case Operation.Expire _ -> "expire";
        };
    String wording = request.namesCondition() ? " if " : " ";
    return RingPosition.hash(
        (request.ttlMillis() + wording + condition + " " + function)
            .getBytes(StandardCharsets.UTF_8));
  }
}
