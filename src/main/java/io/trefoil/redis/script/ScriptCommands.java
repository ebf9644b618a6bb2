package io.trefoil.redis.script;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandGroup;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import java.util.List;
import java.util.stream.Stream;

/// EVAL and EVAL_RO as commands of a program. EVALSHA is rewritten to one of them at the Redis
/// port.
public final class ScriptCommands {

  /// Both commands.
  public static final List<CommandSpec> ALL =
      List.of(
          CommandGroup.SCRIPT.writes("EVAL", -3, (slot, arguments) -> eval(slot, arguments, true)),
          CommandGroup.SCRIPT.reads(
              "EVAL_RO", -3, (slot, arguments) -> eval(slot, arguments, false)));

  static final String ONE_KEY = "CROSSSLOT A script can use only one key, which must be in KEYS.";

  private ScriptCommands() {}

  /// Consumes the argument `numkeys` and the keys that follow it, and returns the keys.
  ///
  /// @throws CommandException if the number is invalid, or the keys are not all the same key
  public static List<Bytes> takeKeys(Arguments arguments) {
    long count = arguments.nextLong();
    if (count < 0) {
      throw new CommandException("ERR Number of keys can't be negative");
    }
    if (count > arguments.remaining()) {
      throw new CommandException("ERR Number of keys can't be greater than number of args");
    }
    List<Bytes> keys = Stream.generate(arguments::next).limit(count).toList();
    if (!keys.stream().allMatch(key -> key.equals(keys.getFirst()))) {
      throw new CommandException(ONE_KEY + " Nothing was written.");
    }
    return keys;
  }

  private static Reply eval(Slot slot, Arguments arguments, boolean mayWrite) {
    LuaScript script = LuaScript.of(arguments.next());
    return new ScriptRun(slot, takeKeys(arguments), mayWrite && script.mayWrite())
        .run(script, arguments.rest());
  }
}
