package io.trefoil.simulation.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.redis.program.MemoryKeys;
import io.trefoil.redis.program.Program;
import io.trefoil.redis.program.ProgramCodec;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// A workload of commands that all fail would be linearizable, too.
class RedisCallsTest {
  @Test
  void everyKindOfCallWritesSometimesAndSomeRunLong() {
    var random = new SplittableRandom(1);
    var writing = new TreeSet<String>();
    var keys = new MemoryKeys();
    long mostWork = 0;
    for (int i = 0; i < 1_000; i++) {
      var call = RedisCalls.any(new Key("k"), new Condition.Always(), 5, random);
      Program program = ProgramCodec.program(call.program()).program();
      Program.Result result = keys.run(program, 0);
      MemoryKeys.replies(result).stream()
          .filter(reply -> reply.bytes().array()[0] == '-')
          .forEach(
              error ->
                  assertTrue(error.line().matches(".*(WRONGTYPE|not an integer).*"), error.line()));
      if (!result.writes().isEmpty()) {
        writing.add(program.commands().getFirst().getFirst().toString());
      }
      mostWork = Math.max(mostWork, result.work());
    }
    assertEquals(
        "DEL EVAL GET GETDEL GETSET HDEL HINCRBY INCR LPOP RPUSH SET", String.join(" ", writing));
    assertTrue(mostWork > 2_000_000, mostWork + " of work");
  }
}
