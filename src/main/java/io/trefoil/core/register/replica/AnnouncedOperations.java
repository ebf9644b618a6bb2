package io.trefoil.core.register.replica;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.protocol.RoundId;

/// The reads that one replica has announced as served. Each is announced once, however often its
/// messages are repeated. The oldest are forgotten.
final class AnnouncedOperations {

  private static final int CAPACITY = 8_192;

  /// A row has the coordinator and the number of an operation.
  private final RowQueue operations = new RowQueue(2, 2);

  /// Whether this is the first time; from then on it is not.
  boolean first(NodeId coordinator, RoundId roundId) {
    long[] operation = {coordinator.bits(), roundId.operation()};
    if (!operations.find(operation).isEmpty()) {
      return false;
    }
    if (operations.size() == CAPACITY) {
      operations.removeOldest();
    }
    operations.add(operation);
    return true;
  }
}
