package io.trefoil.core.register.coordinator;

import io.trefoil.core.model.Key;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/// Runs one change at a time per key at a coordinator. Its changes would otherwise only outbid each
/// other. Every call takes constant time, however long the queue of a key is.
final class KeyQueue {

  private final Map<Key, SequencedSet<OpenOperation>> queues = new LinkedHashMap<>();

  /// Operations that became the first of their queue since the last [#next].
  private final ArrayDeque<OpenOperation> ready = new ArrayDeque<>();

  /// Joins the queue of the operation's key, unless it is in it already.
  ///
  /// @return whether it is the first there, and may run
  boolean enter(OpenOperation operation) {
    SequencedSet<OpenOperation> queue =
        queues.computeIfAbsent(operation.key(), _ -> new LinkedHashSet<>(4));
    queue.add(operation);
    return queue.getFirst() == operation;
  }

  /// Leaves the queue, if the operation is in it.
  void leave(OpenOperation operation) {
    SequencedSet<OpenOperation> queue = queues.get(operation.key());
    if (queue == null) {
      return;
    }
    boolean first = queue.getFirst() == operation;
    queue.remove(operation);
    if (queue.isEmpty()) {
      queues.remove(operation.key());
    } else if (first) {
      ready.addLast(queue.getFirst());
    }
  }

  /// The next operation that may run now and still waits for that.
  Optional<OpenOperation> next() {
    OpenOperation operation = ready.pollFirst();
    while (operation != null && !isWaiting(operation)) {
      operation = ready.pollFirst();
    }
    return Optional.ofNullable(operation);
  }

  private boolean isWaiting(OpenOperation operation) {
    SequencedSet<OpenOperation> queue = queues.get(operation.key());
    return queue != null && queue.getFirst() == operation && operation.phase.isQueued();
  }
}
