package io.trefoil.simulation.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.redis.Reply;
import io.trefoil.redis.program.Program;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// A workload of commands that all fail would be linearizable, too.
class RedisCallsTest {
  @Test
  void everyKindOfCallWritesSometimesAndSomeRunLong() {
    var random = new SplittableRandom(1);
    var writing = new TreeSet<String>();
    Optional<Record> record = Optional.empty();
    long mostWork = 0;
    for (int i = 0; i < 1_000; i++) {
      Program program =
          Program.decode(RedisCalls.any(new Key("k"), new Condition.Always(), 5, random).program());
      Program.Result result = program.run(record, 0);
      result.replies().stream()
          .filter(Reply.Encoded::isError)
          .forEach(
              error ->
                  assertTrue(error.line().matches(".*(WRONGTYPE|not an integer).*"), error.line()));
      if (result.state().wasWritten()) {
        writing.add(program.commands().getFirst().getFirst().toString());
      }
      record = result.state().value().map(value -> Record.of(Version.NONE, value));
      mostWork = Math.max(mostWork, result.work());
    }
    assertEquals(
        "DEL EVAL GET GETDEL GETSET HDEL HINCRBY INCR LPOP RPUSH SET", String.join(" ", writing));
    assertTrue(mostWork > 2_000_000, mostWork + " of work");
  }
}
