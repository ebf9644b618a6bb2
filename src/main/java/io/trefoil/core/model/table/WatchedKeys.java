package io.trefoil.core.model.table;

import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Key;
import java.util.NavigableSet;
import java.util.Set;
import java.util.stream.Stream;

/// The keys that a watcher wants to know about.
public sealed interface WatchedKeys {

  /// Whether a key is one of them.
  boolean contains(Key key);

  /// Those of them that are in a set.
  Stream<Key> in(NavigableSet<Key> all);

  /// One key.
  record One(Key key) implements WatchedKeys {
    @Override
    public boolean contains(Key other) {
      return key.equals(other);
    }

    @Override
    public Stream<Key> in(NavigableSet<Key> all) {
      return Stream.of(key).filter(all::contains);
    }
  }

  /// All keys that begin with a text, except [HiddenKeys]; empty for all keys.
  record WithPrefix(String prefix) implements WatchedKeys {
    @Override
    public boolean contains(Key other) {
      return other.text().startsWith(prefix) && !HiddenKeys.contains(other);
    }

    @Override
    public Stream<Key> in(NavigableSet<Key> all) {
      Set<Key> rest = prefix.isEmpty() ? all : all.tailSet(new Key(prefix), true);
      return rest.stream().takeWhile(key -> key.text().startsWith(prefix)).filter(this::contains);
    }
  }
}
