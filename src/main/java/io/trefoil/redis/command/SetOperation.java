package io.trefoil.redis.command;

import io.trefoil.redis.Bytes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The ways to combine sets or sorted sets, under the names that their commands have.
enum SetOperation {
  UNION,
  INTER,
  DIFF;

  /// The members of the result, in the order of their first appearance.
  List<Bytes> of(List<? extends Set<Bytes>> sets) {
    Set<Bytes> result = new LinkedHashSet<>(sets.getFirst());
    for (Set<Bytes> next : sets.subList(1, sets.size())) {
      switch (this) {
        case UNION -> result.addAll(next);
        case INTER -> result.retainAll(next);
        case DIFF -> result.removeAll(next);
      }
    }
    return List.copyOf(result);
  }
}
