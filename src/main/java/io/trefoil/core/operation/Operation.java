package io.trefoil.core.operation;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;

/// An operation of a client on one key.
public sealed interface Operation {

  /// The key.
  Key key();

  /// The size of the value that it writes, in bytes; 0 if it has none.
  default int valueBytes() {
    return this instanceof Put put ? put.value().bytes().length : 0;
  }

  /// Its name in the operation log and the metrics.
  default OperationKind kind() {
    return switch (this) {
      case Get _ -> OperationKind.READ;
      case Inspect _ -> OperationKind.INSPECT;
      case Delete _ -> OperationKind.DELETE;
      case Put(_, _, Condition condition) ->
          switch (condition) {
            case Condition.Always _ -> OperationKind.WRITE;
            case Condition.Absent _ -> OperationKind.CREATE;
            case Condition.Present _, Condition.VersionIn _ -> OperationKind.UPDATE;
          };
    };
  }

  /// Reads the key.
  ///
  /// @param consistency the guarantee for the answer
  record Get(Key key, Consistency consistency) implements Operation {}

  /// Writes the key.
  ///
  /// @param value the new value
  /// @param condition must hold before the write
  record Put(Key key, Value value, Condition condition) implements Operation {}

  /// Deletes the key.
  ///
  /// @param condition must hold before; at least [Condition.Present]
  record Delete(Key key, Condition condition) implements Operation {}

  /// Asks every voter for its register, for users who want to see how the store works.
  record Inspect(Key key) implements Operation {}
}
