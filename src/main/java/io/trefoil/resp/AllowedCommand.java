package io.trefoil.resp;

import io.trefoil.core.model.Key;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandGroup;
import io.trefoil.redis.CommandSpec;
import java.util.List;
import java.util.SequencedMap;

/// A command of a program, whose client may read the keys that it names.
///
/// @param words the name, then all arguments
/// @param keys where its keys are stored, with their names
public record AllowedCommand(CommandSpec spec, List<Bytes> words, SequencedMap<Key, Bytes> keys) {
  /// Whether it runs a script, which may take long.
  public boolean isScript() {
    return spec.group() == CommandGroup.SCRIPT;
  }

  /// The first of its keys.
  public Key key() {
    return keys.firstEntry().getKey();
  }
}
