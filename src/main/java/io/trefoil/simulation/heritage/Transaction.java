package io.trefoil.simulation.heritage;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// One operation that the driver requests.
///
/// @param number its position in the run; `transID` in the log
/// @param kind create, read, update or delete
/// @param key without spaces
/// @param value the value to write, or the expected one; empty if it is not known
record Transaction(int number, OperationKind kind, String key, Optional<String> value) {

  /// The store's operation. A create requires that the key is absent, an update and a delete that
  /// it is present.
  Operation operation() {
    var name = new Key(key);
    return switch (kind) {
      case CREATE -> new Operation.Put(name, written(), new Condition.Absent());
      case UPDATE -> new Operation.Put(name, written(), new Condition.Present());
      case DELETE -> new Operation.Delete(name, new Condition.Present());
      case READ -> new Operation.Get(name, Consistency.LINEARIZABLE);
      case WRITE, ADD, EXPIRE, CALL, INSPECT, REPAIR, TRANSACTION, LOCK, COMMIT, RELEASE ->
          throw new IllegalStateException("the original had no operation " + kind.label());
    };
  }

  private Value written() {
    return Value.of(value.orElseThrow().getBytes(StandardCharsets.UTF_8));
  }
}
