package io.trefoil.service;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.CountedKeys;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.operation.Outcome;
import io.trefoil.runtime.view.KeysView;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Counts many keys, partition by partition. The voters count by themselves. Only the partitions
/// about which they disagree are listed, and the keys whose values have expired are read.
final class PartitionCount {

  private static final int REQUESTS_AT_ONCE = 8;
  private static final int MIN_PAGE = 24;
  private static final int MAX_PAGE = 2_000;
  private static final int EXPIRED_TOGETHER = 250;

  private final KeyCursor cursor;
  private final CountedKeys keys;
  private final Optional<Key> start;

  /// Voters do not know where the range ends, and fill their pages with later keys. So a page is
  /// only a little larger than the last partition was.
  private volatile int pageSize = MIN_PAGE;

  /// @param start all the keys lie behind this one
  PartitionCount(KeyCursor cursor, CountedKeys keys, Optional<Key> start) {
    this.cursor = cursor;
    this.keys = keys;
    this.start = start;
  }

  /// The number and the size of the keys. Fails with a [ProblemException].
  Uni<KeyCount> count() {
    return cursor.summarize(keys).flatMap(this::complete);
  }

  /// If many partitions are left and the keys may be few, one page in order is tried first.
  private Uni<KeyCount> complete(Outcome.Counted counted) {
    if (counted.uncounted().size() <= REQUESTS_AT_ONCE || counted.keys() >= MAX_PAGE) {
      return addUncounted(counted);
    }
    return cursor
        .listInOrder(start, MAX_PAGE)
        .flatMap(
            page -> goesOn(page) ? addUncounted(counted) : Uni.createFrom().item(countOf(page)));
  }

  private Uni<KeyCount> addUncounted(Outcome.Counted counted) {
    Uni<KeyCount> listed =
        sum(
            Multi.createFrom().iterable(counted.uncounted()),
            partition -> list(partition, start, KeyCount.NONE));
    Uni<KeyCount> read =
        sum(
            Multi.createFrom().iterable(counted.expired()).group().intoLists().of(EXPIRED_TOGETHER),
            some -> cursor.read(some).map(view -> KeyCount.of(view.keys(), _ -> false)));
    return listed
        .flatMap(count -> read.map(count::plus))
        .map(new KeyCount(counted.keys(), counted.bytes())::plus);
  }

  private static <T> Uni<KeyCount> sum(Multi<T> parts, Function<T, Uni<? extends KeyCount>> count) {
    return parts
        .onItem()
        .transformToUni(count)
        .merge(REQUESTS_AT_ONCE)
        .collect()
        .with(Collectors.reducing(KeyCount.NONE, KeyCount::plus));
  }

  private Uni<KeyCount> list(int partition, Optional<Key> after, KeyCount before) {
    return cursor
        .list(new KeyScope.OfPartition(partition), after, pageSize)
        .flatMap(
            view -> {
              KeyCount count = before.plus(countOf(view));
              boolean goesOn = goesOn(view);
              long wanted = goesOn ? 4L * pageSize : count.keys() * 5 / 4 + MIN_PAGE;
              pageSize = (int) Math.min(MAX_PAGE, wanted);
              return goesOn ? list(partition, view.next(), count) : Uni.createFrom().item(count);
            });
  }

  private KeyCount countOf(KeysView page) {
    return KeyCount.covered(page.keys(), keys);
  }

  private boolean goesOn(KeysView page) {
    return page.next().filter(keys::goesOnAfter).isPresent();
  }
}
