package io.trefoil.redis.collection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.MalformedCollections.Flawed;
import io.trefoil.redis.WorkBudget;
import io.trefoil.redis.program.MemoryKeys;
import io.trefoil.redis.program.Program;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a comparison with Valkey cannot show: the stored form, the limits, and random choices.
class StoredCollectionTest {
  private static final int MIB = 1 << 20;

  private Optional<Value> value = Optional.empty();
  private int limit = MIB;
  private long seed;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      HSET k b 1 a "           | hash | [["b","1"],["a","\\""]]
      RPUSH k a \u00ff a       | list | ["a",{"base64":"/w=="},"a"]
      SADD k b \u00c3\u00a9 b  | set  | ["b","é"]
      ZADD k inf a 1e30 b -0 c | zset | [["c","0"],["b","1e+30"],["a","inf"]]
      """)
  void theStoredFormIsJson(String command, String type, String json) {
    run(command);
    assertEquals(stored(type, json), value);
  }

  @Test
  void anHttpClientMaySpellItDifferently() {
    value = stored("zset", " [ [\"\\u0062\", \"2.50\"], [{\"base64\": \"YQ\"}, \"-0\"] ]\n");
    assertEquals("*4 $1 a $1 0 $1 b $3 2.5", run("ZRANGE k 0 -1 WITHSCORES"));
  }

  @ParameterizedTest
  @MethodSource("io.trefoil.redis.MalformedCollections#all")
  void aMalformedValueIsAnErrorAndStaysUntilItIsDeleted(Flawed flawed) {
    value = stored(flawed.type(), flawed.json());
    var add = Map.of("hash", "HSET", "list", "LPUSH", "set", "SADD", "zset", "ZADD");
    String reply = run(add.get(flawed.type()) + " k 1 1");
    assertTrue(reply.startsWith("-ERR the stored " + flawed.type() + " is malformed"), reply);
    assertEquals(stored(flawed.type(), flawed.json()), value);
    assertEquals(":1", run("DEL k"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HSET k a ? b ? a ? c ?; HDEL k b b; HSET k c 1 d ? e !",
        "RPUSH k a ? ? a ? ?; LREM k 0 a; LPOP k; LSET k 0 ?; LTRIM k 0 1; LPUSH k ? !",
        "SADD k a a ? ?; SREM k a a; SADD k ? !",
        "ZADD k 1 ? 2.5 a 30 a 4 b; ZREM k b b; ZINCRBY k 0.125 a; ZADD k 7 a inf ? 1 !"
      })
  void aCommandFitsToTheByteOrFailsAlone(String template) {
    for (char each = 0; each < 256; each++) {
      String odd =
          "x"
              + String.valueOf(each)
                  .replaceAll("[ ;]", "\u00f0\u009f\u0098\u0080")
                  .repeat(1 + each % 3);
      String commands = template.replace("!", "y".repeat(200)).replace("?", odd);
      var before = afresh(commands.substring(0, commands.lastIndexOf("; ")), MIB);
      var after = afresh(commands, MIB);
      int size = after.orElseThrow().bytes().length;
      assertEquals(after, afresh(commands, size));
      assertEquals(before, afresh(commands, size - 1));
    }
  }

  @Test
  void aCollectionAboveALoweredLimitCanShrink() {
    run("RPUSH k a b c d");
    limit = 5;
    assertEquals(
        "-ERR value exceeds maximum allowed size of 5 bytes $1 a", run("RPUSH k e; LPOP k"));
  }

  @Test
  void theLongestListCanStillBeReadAndChanged() {
    int length = MIB / 3;
    value = stored("list", "[" + "\"\",".repeat(length - 1) + "\"\"]");
    assertTrue(run("LRANGE k 0 -1").startsWith("*" + length));
    assertEquals(":0 +OK :1", run("LREM k 0 a; LTRIM k 0 0; LLEN k"));
  }

  @Test
  void manyScoresChangeAtOnceAsTheyDoOneByOne() {
    var pairs = IntStream.range(0, 300).mapToObj(i -> " " + i * 7 % 31 + " m" + i % 200).toList();
    String first = "ZADD k 99 m5 9 other";
    assertEquals(
        afresh(first + String.join("; ZADD k", pairs) + "; ZPOPMIN k".repeat(70), MIB),
        afresh(first + "; ZADD k" + String.join("", pairs) + "; ZPOPMIN k 70", MIB));
  }

  @ParameterizedTest
  @CsvSource({
    "SADD k a b c, SRANDMEMBER k %d, [abc]",
    "HSET k a 1 b 2 c 3, HRANDFIELD k %d WITHVALUES, a 1|b 2|c 3",
    "ZADD k 1 a 2 b 3 c, ZRANDMEMBER k %d WITHSCORES, a 1|b 2|c 3"
  })
  void drawsReachEveryOutcomeAndAreBounded(String fill, String draw, String entry) {
    run(fill);
    for (int count : List.of(2, -2)) {
      var seen =
          Stream.generate(() -> run(draw.formatted(count)).replace("$1 ", ""))
              .limit(200)
              .distinct()
              .toList();
      assertEquals(count > 0 ? 6 : 9, seen.size());
      seen.forEach(reply -> assertTrue(reply.matches("\\*\\d( (" + entry + ")){2}"), reply));
    }
    assertEquals(
        "-ERR value is out of range, a count must not be below -100000",
        run(draw.formatted(-1_000_000_000_000_000L)));
  }

  @Test
  void popsTakeEachMemberOnce() {
    run("SADD k a b c d e");
    String popped = run("SPOP k; SPOP k 2; SPOP k 9").replaceAll("[^a-e]", "");
    assertEquals(List.of("a", "b", "c", "d", "e"), Stream.of(popped.split("")).sorted().toList());
    assertEquals(Optional.empty(), value);
  }

  private static Optional<Value> stored(String type, String json) {
    return Optional.of(
        new Value(json.getBytes(UTF_8), "application/vnd.trefoil." + type + "+json"));
  }

  private Optional<Value> afresh(String commands, int maxBytes) {
    value = Optional.empty();
    limit = maxBytes;
    run(commands);
    return value;
  }

  /// Runs commands as one program. Each character is a byte.
  private String run(String commands) {
    var words = Stream.of(commands.split("; ")).map(StoredCollectionTest::words).toList();
    var result =
        new Program(words, new Keyspace.Context(0, 2, seed++, limit, List.of()))
            .run(
                _ -> value.map(present -> Record.of(Version.NONE, present)),
                1,
                WorkBudget.MAX_WORK);
    result.writes().values().forEach(state -> value = state.value());
    return MemoryKeys.text(result.answer());
  }

  private static List<Bytes> words(String command) {
    return Stream.of(command.split(" ")).map(word -> Bytes.of(word.getBytes(ISO_8859_1))).toList();
  }
}
