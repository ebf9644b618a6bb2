package io.trefoil.redis.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.redis.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Large collections stay decoded, and long scripts stay compiled. That must change only the work.
class CachesTest {
  private final MemoryKeys keys = new MemoryKeys();

  @Test
  void aCollectionIsDecodedOnceAndCopiesDoNotShareChanges() {
    fill("a");
    assertTrue(run("HGET", "a", "f7").work() < 10_000);

    run("COPY", "a", "b");
    run("HSET", "b", "f7", "new");

    assertEquals("$3 old", text("HGET", "a", "f7"));
    assertEquals("$3 new", text("HGET", "b", "f7"));
  }

  @Test
  void aChangeThatIsUndoneDoesNotStayInTheCache() {
    fill("a");

    assertTrue(
        text("EVAL", "redis.call('HSET', 'a', 'f7', 'new') redis.call('KEYS', '*')", "0")
            .startsWith("-ERR"));

    assertEquals("$3 old", text("HGET", "a", "f7"));
  }

  @Test
  void aLongScriptIsCompiledOnceAndKeepsNothingOfEarlierRuns() {
    String script =
        "local n = 0 "
            + "if ARGV[2] then n = n + 1 end ".repeat(600)
            + "KEYS[#KEYS + 1] = ARGV[1] return KEYS";

    long first = run("EVAL", script, "0", "a").work();
    assertEquals(":1", text("EVAL", "return 1", "0"));

    assertTrue(run("EVAL", script, "0", "b").work() < first / 5);
    assertEquals("*1 $1 c", text("EVAL", script, "0", "c"));
  }

  /// One program with all commands encodes its collection only once.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "HSET K %s %s;HDEL K %s %s",
        "ZADD K %s %s;ZPOPMIN K;ZPOPMAX K 2",
        "LPUSH K %s;RPUSH K \"%s \1;LPOP K;LSET K %s x;RPOP K 2"
      })
  void copiedEntriesGiveTheSameBytesAsEncodedOnes(String templates) {
    var random = new Random(1);
    String[] each = templates.split(";");
    List<List<Bytes>> all = new ArrayList<>();
    Program.Result last = null;
    for (int i = 0; i <= 3_000; i++) {
      String command =
          each[i < 2_000 || i == 3_000 ? 0 : random.nextInt(each.length)].formatted(
              random.nextInt(1_500), random.nextInt(1_500));
      all.add(Stream.of(command.split(" ")).map(Bytes::of).toList());
      last = keys.run(Program.of(List.of(all.getLast())), 1);
    }

    assertEquals(new MemoryKeys().run(Program.of(all), 1).writes(), last.writes());
  }

  private void fill(String key) {
    run(
        IntStream.range(0, 2_000)
            .mapToObj(i -> " f" + i + " old")
            .collect(Collectors.joining("", "HSET " + key, ""))
            .split(" "));
  }

  private String text(String... words) {
    return MemoryKeys.text(run(words).answer());
  }

  private Program.Result run(String... words) {
    return keys.run(Program.of(List.of(Stream.of(words).map(Bytes::of).toList())), 1);
  }
}
