package io.trefoil.core.model.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// One value for each partition, created on first use. It is backed by a list, because every write
/// looks up several such values, and a hash table with thousands of partitions causes more CPU
/// cache misses.
public final class ByPartition<T> {

  private final List<T> values = new ArrayList<>();
  private final Supplier<T> initial;

  public ByPartition(Supplier<T> initial) {
    this.initial = initial;
  }

  /// The value of a partition, which is created if necessary.
  ///
  /// @param partition the partition's number, from 0
  public T of(int partition) {
    while (values.size() <= partition) {
      values.add(null);
    }
    if (values.get(partition) == null) {
      values.set(partition, initial.get());
    }
    return values.get(partition);
  }
}
