package io.trefoil.resp;

import io.trefoil.core.model.Key;
import io.trefoil.redis.CommandGroup;
import io.trefoil.redis.CommandSpec;

/// A [KeyCommand] for which its client has the right.
///
/// @param key where its key is stored
public record AllowedCommand(Key key, KeyCommand command, CommandSpec spec) {

  /// Whether it runs a script, which may take long.
  public boolean isScript() {
    return spec.group() == CommandGroup.SCRIPT;
  }

  boolean writes() {
    return spec.writes();
  }
}
