package io.trefoil.core.register.transaction;

import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.operation.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;

/// Transactions of one coordinator that share keys, and run as one. The keys are locked once for
/// all of them, so more clients of busy keys make the groups larger, not more numerous.
final class TransactionGroup {
  private static final int MAX_MEMBERS = 64;

  /// The oldest comes first.
  final List<OpenTransaction> members = new ArrayList<>();

  final NavigableSet<Key> keys = new TreeSet<>();
  private int size;
  private int bytes;

  TransactionGroup(OpenTransaction first) {
    add(first);
  }

  /// Divides transactions into groups, in the order of their oldest members.
  ///
  /// @param transactions the oldest first
  static List<TransactionGroup> of(Collection<OpenTransaction> transactions) {
    Map<Key, Queue<OpenTransaction>> byKey = new LinkedHashMap<>();
    for (OpenTransaction each : transactions) {
      each.keys().forEach(key -> byKey.computeIfAbsent(key, _ -> new ArrayDeque<>(2)).add(each));
    }
    SequencedSet<OpenTransaction> left = new LinkedHashSet<>(transactions);
    List<TransactionGroup> groups = new ArrayList<>();
    while (!left.isEmpty()) {
      var group = new TransactionGroup(left.removeFirst());
      for (int i = 0; i < group.members.size(); i++) {
        group.members.get(i).keys().forEach(key -> group.take(byKey.get(key), left));
      }
      groups.add(group);
    }
    return groups;
  }

  /// Adds those transactions of one key that have no group yet, for as long as they fit.
  private void take(Queue<OpenTransaction> ofKey, Set<OpenTransaction> left) {
    while (!ofKey.isEmpty() && (!left.contains(ofKey.element()) || fits(ofKey.element()))) {
      OpenTransaction next = ofKey.remove();
      if (left.remove(next)) {
        add(next);
      }
    }
  }

  private boolean fits(OpenTransaction next) {
    return members.size() < MAX_MEMBERS
        && !members.getFirst().runsAlone
        && !next.runsAlone
        && next.function.isOptional() == isOptional()
        && size + next.size() <= Operation.Transaction.MAX_SIZE
        && bytes + next.function.bytes() <= Operation.Transaction.MAX_WRITE_BYTES;
  }

  private void add(OpenTransaction next) {
    members.add(next);
    keys.addAll(next.keys());
    size += next.size();
    bytes += next.function.bytes();
    Check.that(
        size <= KeyLock.RESERVED_VERSIONS, "a lock has a version for each write of its group");
  }

  /// Either all members are [optional][Operation.Transaction#isOptional], or none.
  boolean isOptional() {
    return members.getFirst().function.isOptional();
  }

  boolean needsValue(Key key) {
    return members.stream().anyMatch(each -> each.function.needsValue(key));
  }

  /// The Idempotency-Keys whose outcomes a key keeps.
  List<Long> idempotenciesAt(Key key) {
    return members.stream()
        .filter(each -> each.idempotency() != 0 && each.function.key().equals(key))
        .map(OpenTransaction::idempotency)
        .toList();
  }
}
