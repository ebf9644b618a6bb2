package io.trefoil.service;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.runtime.view.KeysView;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import java.util.Optional;
import java.util.stream.Collectors;

/// Counts all keys of the store, partition by partition. This takes a tenth of the time of a
/// listing in key order, because each node reads its registers in the order in which they are
/// stored.
final class TotalCount {

  private static final int AT_ONCE = 8;
  private static final int PAGE = 2_000;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final KeyCursor cursor;
  private final long endNanos;

  TotalCount(KeyCursor cursor, long timeoutMillis) {
    this.cursor = cursor;
    this.endNanos = System.nanoTime() + timeoutMillis * NANOS_PER_MILLI;
  }

  /// The number and the size of the keys. Fails with a [ProblemException].
  Uni<KeyCount> count() {
    return page(0, Optional.empty())
        .flatMap(
            first ->
                Multi.createFrom()
                    .range(0, first.partitions())
                    .onItem()
                    .transformToUni(partition -> count(partition, Optional.empty(), KeyCount.NONE))
                    .merge(AT_ONCE)
                    .collect()
                    .with(Collectors.reducing(KeyCount.NONE, KeyCount::plus)));
  }

  private Uni<KeyCount> count(int partition, Optional<Key> after, KeyCount before) {
    return page(partition, after)
        .flatMap(
            view -> {
              KeyCount count = before.plus(KeyCount.of(view.keys(), _ -> false));
              return view.next().isPresent()
                  ? count(partition, view.next(), count)
                  : Uni.createFrom().item(count);
            });
  }

  /// The error for a count that does not finish within the client's timeout.
  static ProblemException late() {
    return new ProblemException(
        Problem.of(
            ProblemKind.TIMEOUT, "There was not enough time to count all keys (Trefoil-Timeout)."));
  }

  private Uni<KeysView> page(int partition, Optional<Key> after) {
    long left = (endNanos - System.nanoTime()) / NANOS_PER_MILLI;
    if (left < 1) {
      return Uni.createFrom().failure(late());
    }
    return cursor.list(new KeyScope.OfPartition(partition), after, PAGE, left);
  }
}
