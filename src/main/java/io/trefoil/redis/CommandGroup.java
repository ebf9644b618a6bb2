package io.trefoil.redis;

import java.util.function.BiFunction;

/// The groups of commands, as the manual of Redis has them.
public enum CommandGroup {
  CONNECTION,
  STRING,
  KEY,
  HASH,
  LIST,
  SET,
  SORTED_SET,
  TRANSACTION,
  SCRIPT;

  /// A command of this group that never writes. See [CommandSpec] for the parameters.
  public CommandSpec reads(String name, int arity, BiFunction<Slot, Arguments, Reply> function) {
    return new CommandSpec(name, arity, this, false, 0, function);
  }

  /// A command of this group that may write.
  public CommandSpec writes(String name, int arity, BiFunction<Slot, Arguments, Reply> function) {
    return new CommandSpec(name, arity, this, true, 0, function);
  }
}
