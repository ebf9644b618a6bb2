package io.trefoil.cli.backup;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.client.ListedKey;
import io.trefoil.client.Trefoil;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The keys that a restore is about.
///
/// @param prefix they begin with this text
/// @param keys if there are any, only these
record KeySelection(String prefix, Set<String> keys) {

  /// The keys that both the options and the backup's own prefix allow.
  ///
  /// @throws CommandFailedException if the options name keys that the backup cannot have
  static KeySelection of(String prefix, List<String> keys, String saved) {
    boolean overlaps = prefix.startsWith(saved) || saved.startsWith(prefix);
    if (!overlaps || !keys.stream().allMatch(key -> key.startsWith(saved))) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "the backup has only the keys under '" + OneLine.of(saved) + "'. Nothing was written.");
    }
    return new KeySelection(prefix.startsWith(saved) ? prefix : saved, new TreeSet<>(keys));
  }

  boolean contains(String key) {
    return keys.isEmpty() ? key.startsWith(prefix) : keys.contains(key);
  }

  /// The prefixes that cover the selection.
  Set<String> prefixes() {
    return keys.isEmpty() ? Set.of(prefix) : keys;
  }

  /// The selected keys that have a value in a cluster now, without held locks.
  Iterator<String> listedIn(Trefoil store) {
    Stream<ListedKey> listed =
        keys.isEmpty()
            ? store.list(prefix)
            : keys.stream().flatMap(key -> store.list(key).limit(1)).distinct();
    return listed
        .filter(key -> contains(key.key()) && !key.isLock())
        .map(ListedKey::key)
        .iterator();
  }
}
