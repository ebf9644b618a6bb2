package io.trefoil.simulation.heritage;

import io.trefoil.core.model.OperationKind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The operations that the driver requested. It never has two operations of one kind under way on
/// the same key, so kind and key identify the operation that a replica served.
final class RequestedOperations {

  private record Subject(OperationKind kind, String key) {}

  private final Map<Subject, Transaction> newest = new LinkedHashMap<>();
  private int numbers;

  /// Records an operation under the next number.
  Transaction open(OperationKind kind, String key, Optional<String> value) {
    var transaction = new Transaction(++numbers, kind, key, value);
    newest.put(new Subject(kind, key), transaction);
    return transaction;
  }

  /// The last operation of that kind that was requested for a key, if there is one.
  Optional<Transaction> find(OperationKind kind, String key) {
    return Optional.ofNullable(newest.get(new Subject(kind, key)));
  }
}
