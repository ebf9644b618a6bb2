package io.trefoil.service;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.CountedKeys;
import io.trefoil.core.model.table.ListedKey;
import java.util.List;
import java.util.function.Predicate;

/// How many keys there are, and their size.
///
/// @param bytes of the keys and their values, in one replica
public record KeyCount(long keys, long bytes) {

  static final KeyCount NONE = new KeyCount(0, 0);

  /// Of keys that are not disputed. A folder counts as one key without bytes.
  static KeyCount of(List<ListedKey> keys, Predicate<Key> isFolder) {
    return new KeyCount(
        keys.size(),
        keys.stream()
            .filter(each -> !isFolder.test(each.key()))
            .mapToLong(each -> each.key().bytes() + each.summary().orElseThrow().size())
            .sum());
  }

  /// Of those keys of a page without folders that a count covers.
  static KeyCount covered(List<ListedKey> page, CountedKeys counted) {
    return of(page.stream().filter(each -> counted.contains(each.key())).toList(), _ -> false);
  }

  KeyCount plus(KeyCount other) {
    return new KeyCount(keys + other.keys, bytes + other.bytes);
  }
}
