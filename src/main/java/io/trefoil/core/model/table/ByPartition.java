package io.trefoil.core.model.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// One value for each partition, made when it is first needed. Every write looks up several of
/// these, and a hash table of thousands of partitions misses the processor's cache more often.
public final class ByPartition<T> {

  private final List<T> values = new ArrayList<>();
  private final Supplier<T> initial;

  public ByPartition(Supplier<T> initial) {
    this.initial = initial;
  }

  /// The value of a partition, from 0 on.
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
