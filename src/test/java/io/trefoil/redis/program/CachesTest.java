package io.trefoil.redis.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.redis.Bytes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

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
