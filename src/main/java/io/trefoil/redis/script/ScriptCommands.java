package io.trefoil.redis.script;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandGroup;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.KeyPositions;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.Reply;
import java.util.List;

/// EVAL and EVAL_RO as commands of a program. EVALSHA is rewritten to one of them at the Redis
/// port.
public final class ScriptCommands {

  /// Both commands.
  public static final List<CommandSpec> ALL =
      List.of(
          CommandGroup.SCRIPT.writes(
              "EVAL", -3, KeyPositions.SCRIPT, (keys, rest) -> eval(keys, rest, true)),
          CommandGroup.SCRIPT.reads(
              "EVAL_RO", -3, KeyPositions.SCRIPT, (keys, rest) -> eval(keys, rest, false)));

  private ScriptCommands() {}

  private static Reply eval(Keyspace keyspace, Arguments arguments, boolean mayWrite) {
    LuaScript script = LuaScript.of(arguments.next());
    long count = arguments.nextLong();
    if (count < 0) {
      throw new CommandException("ERR Number of keys can't be negative");
    }
    if (count > arguments.remaining()) {
      throw new CommandException("ERR Number of keys can't be greater than number of args");
    }
    return new ScriptRun(keyspace, arguments.take(count), mayWrite && script.mayWrite())
        .run(script, arguments.rest());
  }
}
