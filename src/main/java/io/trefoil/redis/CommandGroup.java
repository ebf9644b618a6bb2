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
  SCRIPT,
  PUBSUB;

  /// A command on one key that never writes. Its function gets the arguments after the key.
  public CommandSpec reads(String name, int arity, BiFunction<Slot, Arguments, Reply> function) {
    return reads(name, arity, KeyPositions.ONE, onFirstKey(function));
  }

  /// A command on any keys that never writes. See [CommandSpec] for the parameters.
  public CommandSpec reads(
      String name, int arity, KeyPositions keys, BiFunction<Keyspace, Arguments, Reply> function) {
    return new CommandSpec(name, arity, this, false, keys, function);
  }

  /// A command on one key that may write.
  public CommandSpec writes(String name, int arity, BiFunction<Slot, Arguments, Reply> function) {
    return writes(name, arity, KeyPositions.ONE, onFirstKey(function));
  }

  /// A command on any keys that may write.
  public CommandSpec writes(
      String name, int arity, KeyPositions keys, BiFunction<Keyspace, Arguments, Reply> function) {
    return new CommandSpec(name, arity, this, true, keys, function);
  }

  private static BiFunction<Keyspace, Arguments, Reply> onFirstKey(
      BiFunction<Slot, Arguments, Reply> function) {
    return (keys, arguments) -> function.apply(keys.slot(arguments.next()), arguments);
  }
}
