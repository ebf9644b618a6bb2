package io.trefoil.core.model.table;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.StoredRegister;
import java.util.Optional;

/// Which keys a listing covers.
public sealed interface KeyScope {

  /// How the keys form folders.
  Level level();

  /// The keys of a level, over all partitions.
  ///
  /// @param skips whether a voter skips the rest of a folder when it has found a value in it
  record WithPrefix(Level level, boolean skips) implements KeyScope {

    /// Without folders.
    ///
    /// @param prefix the text; empty for all keys
    public WithPrefix(String prefix) {
      this(new Level(prefix, ""), false);
    }

    /// The key behind which a voter goes on after this register; empty if it skips nothing.
    public Optional<Key> skipAfter(StoredRegister stored) {
      return skips && stored.register().record().flatMap(Record::value).isPresent()
          ? level.folderOf(stored.key()).map(level.range()::lastWithPrefix)
          : Optional.empty();
    }
  }

  /// The keys of one partition.
  record OfPartition(int partition) implements KeyScope {
    @Override
    public Level level() {
      return new Level("", "");
    }
  }
}
