package io.trefoil.service;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.runtime.view.KeysView;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Counts the keys of a range partition by partition, so that each node reads its registers in the
/// order in which they are stored. That is many times faster for each key than a listing in key
/// order. But every partition has a cost of its own, so it pays only for many keys.
///
/// The voters count by themselves. Only the partitions about which they disagree are listed.
final class PartitionCount {

  /// How many partitions the voters are asked to count in one request.
  private static final int TOGETHER = 16;

  private static final int REQUESTS_AT_ONCE = 4;
  private static final int LISTINGS_OF_A_REQUEST = 2;
  private static final int MAX_PAGE = 2_000;

  /// With so many keys in each partition, the two ways take equally long.
  private static final int BREAK_EVEN = 12;

  private final KeyCursor cursor;
  private final Optional<Key> start;

  /// The upper bound, exclusive.
  private final String end;

  /// Voters do not know where the range ends, and fill their pages with later keys. So a page is
  /// only a little larger than the last partition was.
  private volatile int pageSize = MAX_PAGE;

  /// @param level in ascending order, and without folders
  /// @param after the count begins behind this key of the level
  PartitionCount(KeyCursor cursor, Level level, Key after) {
    this.cursor = cursor;
    this.start = Optional.of(after);
    this.end = level.range().remaining(level.prefix(), start).upper();
  }

  /// The number and the size of the keys; empty if the first partition shows that they are too few
  /// for this way. Fails with a [ProblemException].
  Uni<Optional<KeyCount>> countIfMany() {
    return cursor
        .list(new KeyScope.OfPartition(0), start, BREAK_EVEN)
        .flatMap(
            sample ->
                goesOn(sample)
                    ? countAll(sample.partitions()).map(Optional::of)
                    : Uni.createFrom().item(Optional.empty()));
  }

  private Uni<KeyCount> countAll(int partitions) {
    return sum(
        Multi.createFrom().range(0, Math.ceilDiv(partitions, TOGETHER)),
        group -> countTogether(group * TOGETHER, Math.min(partitions, (group + 1) * TOGETHER)),
        REQUESTS_AT_ONCE);
  }

  private Uni<KeyCount> countTogether(int from, int to) {
    return cursor
        .summarize(from, to, start.orElseThrow(), end)
        .flatMap(
            counted ->
                sum(
                        Multi.createFrom().iterable(counted.uncounted()),
                        partition -> count(partition, start, KeyCount.NONE),
                        LISTINGS_OF_A_REQUEST)
                    .map(new KeyCount(counted.keys(), counted.bytes())::plus));
  }

  private static Uni<KeyCount> sum(
      Multi<Integer> numbers, Function<Integer, Uni<? extends KeyCount>> count, int atOnce) {
    return numbers
        .onItem()
        .transformToUni(count)
        .merge(atOnce)
        .collect()
        .with(Collectors.reducing(KeyCount.NONE, KeyCount::plus));
  }

  private Uni<KeyCount> count(int partition, Optional<Key> after, KeyCount before) {
    return cursor
        .list(new KeyScope.OfPartition(partition), after, pageSize)
        .flatMap(
            view -> {
              List<ListedKey> keys =
                  view.keys().stream().takeWhile(each -> isInRange(each.key())).toList();
              KeyCount count = before.plus(KeyCount.of(keys, _ -> false));
              pageSize = (int) Math.min(MAX_PAGE, count.keys() * 5 / 4 + 2 * BREAK_EVEN);
              return goesOn(view)
                  ? count(partition, view.next(), count)
                  : Uni.createFrom().item(count);
            });
  }

  private boolean goesOn(KeysView page) {
    return page.next().filter(this::isInRange).isPresent();
  }

  private boolean isInRange(Key key) {
    return Key.compare(key.text(), end) < 0;
  }
}
