package io.trefoil.core.model.table;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import java.util.Optional;

/// Which keys a listing covers.
public sealed interface KeyScope {

  /// How the keys form folders.
  Level level();

  /// Reduces a register to what the listing needs of it.
  default StoredRegister summarize(StoredRegister stored) {
    return stored.withoutContent();
  }

  /// The keys of a level, over all partitions.
  ///
  /// @param skips whether a voter skips the rest of a folder when it has found a value in it
  /// @param values whether the voters send small values along, so that these need not be read
  record WithPrefix(Level level, boolean skips, boolean values) implements KeyScope {

    /// The largest value that is sent along. With [#MAX_KEYS_WITH_VALUES], it limits the values in
    /// a voter's answer to half a MiB.
    public static final int SMALL_VALUE_BYTES = 2_048;

    /// The most keys in an answer with values.
    public static final int MAX_KEYS_WITH_VALUES = 250;

    /// Without values.
    public WithPrefix(Level level, boolean skips) {
      this(level, skips, false);
    }

    /// Without folders.
    ///
    /// @param prefix the text; empty for all keys
    public WithPrefix(String prefix) {
      this(new Level(prefix, ""), false);
    }

    @Override
    public StoredRegister summarize(StoredRegister stored) {
      Register register = stored.register();
      return register
          .record()
          .filter(
              record ->
                  values && record.lock().isEmpty() && register.valueBytes() <= SMALL_VALUE_BYTES)
          .map(
              record ->
                  new StoredRegister(stored.key(), Register.accepting(register.accepted(), record)))
          .orElseGet(stored::withoutContent);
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
