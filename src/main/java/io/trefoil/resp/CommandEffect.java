package io.trefoil.resp;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.program.Program;
import java.util.List;
import java.util.Set;

/// What a command may change, and so what it costs if its client sends it twice.
public enum CommandEffect {
  NONE,
  /// A second run leaves the keys as the first one did.
  OVERWRITES,
  /// A second run may count again.
  COUNTS;

  private static final Set<String> OVERWRITING =
      Set.of(
          "SET SETEX PSETEX MSET HSET HMSET SADD ZADD DEL UNLINK EXPIRE PEXPIRE EXPIREAT PEXPIREAT FLUSHDB FLUSHALL"
              .split(" "));
  private static final Set<String> WRITING_AT_PORT =
      Set.of("EXEC", "EVALSHA", "PUBLISH", "SPUBLISH");

  /// The effect of a command, judged by its words alone.
  public static CommandEffect of(List<Bytes> words) {
    String name = words.isEmpty() ? "" : words.getFirst().upper();
    if (OVERWRITING.contains(name)) {
      for (Bytes word : words) {
        if (word.is("NX") || word.is("GET") || word.is("INCR")) {
          return COUNTS;
        }
      }
      return OVERWRITES;
    }
    return WRITING_AT_PORT.contains(name)
            || !name.isEmpty()
                && Program.COMMANDS.find(words.getFirst()).filter(CommandSpec::writes).isPresent()
        ? COUNTS
        : NONE;
  }
}
