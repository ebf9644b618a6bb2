package io.trefoil.simulation.workload;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.simulation.world.World;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Checks what one watcher is told, at whichever nodes: the versions of a key never go back, a
/// value that has expired never returns, and a put has the value of its version.
public final class ToldChanges {

  private final World world;
  private final Predicate<Key> isForced;
  private final Map<Key, KeyChange> puts = new LinkedHashMap<>();

  /// The latest deletion or expiry of each key.
  private final Map<Key, KeyChange> ends = new LinkedHashMap<>();

  /// @param isForced whether a key's partition went on without a quorum, and so may go back
  public ToldChanges(World world, Predicate<Key> isForced) {
    this.world = world;
    this.isForced = isForced;
  }

  void resync() {
    puts.clear();
    ends.clear();
  }

  /// Two ends in a row may have any order: a forgotten tombstone is told under a later version.
  void check(KeyChange change) {
    Key key = change.key();
    if (change.version().equals(Version.NONE)) {
      world.violated("a watcher is told only of writes", change.toString());
    }
    if (order(change, puts) < 0) {
      wentBack(change, puts.get(key));
    }
    int order = order(change, ends);
    if (change.kind() == KeyChange.Kind.PUT) {
      puts.put(key, change);
      if (order <= 0) {
        wentBack(change, ends.get(key));
      }
    } else if (order > 0) {
      ends.put(key, change);
    }
  }

  private static int order(KeyChange change, Map<Key, KeyChange> told) {
    KeyChange before = told.get(change.key());
    return before == null ? 1 : change.version().compareTo(before.version());
  }

  private void wentBack(KeyChange change, KeyChange before) {
    if (!isForced.test(change.key())) {
      world.violated(
          "a watcher is told each key's changes in their order", change + " after " + before);
    }
  }

  void checkValue(KeyChange change, Optional<Record> record) {
    Optional<Version> expected =
        Optional.of(change.version()).filter(_ -> change.kind() == KeyChange.Kind.PUT);
    if (!record.filter(each -> each.value().isPresent()).map(Record::version).equals(expected)) {
      world.violated("a watcher is told each put with its own value", change + " with " + record);
    }
  }
}
