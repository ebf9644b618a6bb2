package io.trefoil.redis.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.lua.Sandbox;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.Publication;
import io.trefoil.redis.program.MemoryKeys;
import io.trefoil.redis.program.Program;
import io.trefoil.redis.program.ProgramAnswer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptCommandsTest {

  private static final long NOW = 1_800_000_000_123L;
  private static final String WRITE = "redis.call('set', KEYS[1], 'new') ";
  private static final String LARGE = "local s = ('1'):rep(1000):rep(200) ";

  static Stream<String> recorded() throws IOException {
    return Stream.of(
            Files.readString(Path.of("src/test/resources/redis/scripts.txt")).split("\n\n"))
        .skip(1);
  }

  @ParameterizedTest
  @MethodSource("recorded")
  void aScriptRepliesAsInValkey(String scriptAndReply) {
    List<String> lines = scriptAndReply.lines().toList();
    // Redis 7 and Valkey 8 name the script in an error. Valkey 9 does not.
    String named = "script: " + DigestUtils.sha1Hex(lines.getFirst()) + ", on";
    assertEquals(lines.getLast().replace("script: on", named), reply(eval(lines.getFirst())));
  }

  static Stream<String> attacks() {
    String sparse =
        IntStream.range(0, 29)
            .mapToObj(i -> "[" + (1 << i) + "]=1")
            .collect(Collectors.joining(",", "local t = {", "} "));
    return Stream.of(
        "while true do end",
        "while true do pcall(function() while true do end end) end",
        "local function f() while true do end end return xpcall(f, f)",
        "local function f() return f() end f()",
        "local function f() pcall(f) pcall(f) end f()",
        "local function f() pcall(table.sort, {1, 2, 3}, f) end f()",
        "local function f() ('aa'):gsub('.', f) end f()",
        "local function f(...) return f(1, ...) end f()",
        "pcall(function() local s = 'x' while true do s = s .. s end end) return 1",
        LARGE + "return s" + "..s".repeat(150),
        LARGE + "while true do local t = s .. s end",
        LARGE + "while true do local n = s + 1 end",
        LARGE + "local t = {} for i = 1, 7000 do t[i] = s end return math.max(unpack(t))",
        LARGE + "local t = {} for i = 1, 7000 do t[i] = s end return table.concat(t)",
        LARGE + "local t = {} for i = 1, 7000 do t[i] = s end return t",
        LARGE + "while true do redis.sha1hex(s) end",
        LARGE + "while true do redis.call('set', KEYS[1], s) end",
        LARGE + "return s:find(s:sub(100000) .. 'x', 1, true)",
        "local s = ('x'):rep(3000) for i = 1e5, 1e6 do local t = s .. i .. 'end' end",
        "local t = {} while true do t = {t} end",
        "local t = {} for i = 1, 16384 do t[-i] = 1 end for i = 1, 1e9 do t[-i] ="
            + " nil t[-i - 16384] = 1 end",
        "return (''):rep(1e9)",
        "table.insert({}, -1e9, 1)",
        sparse + "table.remove(t, 1)",
        sparse + "table.sort(t, rawequal)",
        "return ('a'):rep(99):find(('a*'):rep(30) .. 'b')",
        "while true do ('a'):match(('%p?'):rep(80)) end",
        "while true do string.format('%99.99f', 1e308) end",
        "while true do pcall(cjson.decode, '{x') end",
        "while true do cjson.encode(1e-300) end",
        "return cjson.decode('[' .. ('{},'):rep(1e5) .. '1]')",
        "while true do redis.call('setrange', KEYS[1], 1e6, 'x') end",
        "while true do redis.pcall('incr', KEYS[1]) end",
        "redis.call('del', KEYS[1]) for i = 1, 50 do redis.call('incrbyfloat',"
            + " KEYS[1], '1e4000') end",
        "redis.call('del', KEYS[1]) for i = 1, 1e9 do redis.call('zadd', KEYS[1], i"
            + " / 7, i) redis.call('zrange', KEYS[1], 0, -1, 'withscores') end",
        "local t = {} t[1] = t return t",
        "local t = {} for i = 1, 60 do t = {t, t} end return t",
        "local t = {} for i = 1, 60 do t = {[t] = t} end return cjson.encode(t)");
  }

  @ParameterizedTest
  @MethodSource("attacks")
  void aScriptThatPassesABoundWritesNothingAndTheNextOneRuns(String attack) {
    assertStopped("-ERR The script passed its limit of", eval(WRITE + attack));
    assertEquals("+PONG", reply(eval("return redis.call('ping')")));
  }

  /// Each comparison is one step, but calls `strcoll` 200,000 times. The steps would last minutes.
  @Test
  void aScriptWithSlowStepsEndsAtTheDeadlineAndCountsAsLongWork() {
    var threads = ManagementFactory.getThreadMXBean();
    long began = threads.getCurrentThreadCpuTime();
    Program.Result result =
        eval(WRITE + "local s = ('\\0'):rep(1000):rep(200) while s <= s do end");
    long took = threads.getCurrentThreadCpuTime() - began;

    assertStopped("-ERR The script passed its limit of 1000000 steps or 250 ms", result);
    assertTrue(took < 10 * Sandbox.MAX_PROCESSOR_TIME.toNanos(), "took " + took);
    assertTrue(result.work() > 30_000_000, "work " + result.work());
  }

  @Test
  void theScriptsOfATransactionShareOneBudget() {
    List<String> script = List.of("EVAL", WRITE + "for i = 1, 8e5 do end return 1", "1", "k");
    assertEquals(":1", reply(new MemoryKeys().run(program(Collections.nCopies(3, script)), NOW)));
    Program.Result result = new MemoryKeys().run(program(Collections.nCopies(4, script)), NOW);
    assertEquals(Program.TOO_LARGE, result.answer());
    assertEquals(Map.of(), result.writes());
  }

  @Test
  void theCommandsThatAScriptCallsUseUpItsSteps() {
    String script = "for i = 1, %d do redis.call('setrange', KEYS[1], 1e6, 'x') end return 1";
    assertEquals(":1", reply(eval(script.formatted(25))));
    assertStopped("-ERR The script passed its limit of", eval(script.formatted(35)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "return unpack({}, -2^31, 2^31 - 1)",
        "return unpack({}, 0, 1e6)",
        "table.insert({}, 0/0, 1)",
        "return java",
        "return debug",
        "return io",
        "return require",
        "return dofile",
        "return print",
        "return loadstring",
        "return getfenv",
        "return getmetatable",
        "return ('').dump",
        "error()",
        "error({})",
        "error(_G)",
        "local function f() f() end f()",
        "cjson.decode(('['):rep(9999))",
        "cmsgpack.unpack(('\\145'):rep(9999))",
        "cmsgpack.unpack('\\221\\127\\255\\255\\255')",
        "cmsgpack.unpack('\\129\\192\\1')",
        "cmsgpack.unpack('\\219\\255\\255\\255\\255')",
        "struct.unpack('c99999999999', 'a')",
        "struct.unpack('bc0', '\\255')",
        "struct.unpack('b', 'a', -5)",
        "struct.pack('i0', 1)"
      })
  void whatCouldLeaveTheSandboxIsAnError(String attack) {
    assertTrue(reply(eval(attack)).startsWith("-ERR "), reply(eval(attack)));
  }

  @Test
  void onlySourceOfALimitedSizeIsCompiled() {
    assertTrue(reply(eval("\033LuaQ")).contains("unexpected symbol"));
    assertTrue(reply(eval("return " + "(".repeat(9999))).contains("too many syntax levels"));
    assertEquals("-ERR A script has at most 65536 bytes.", reply(eval(" ".repeat(65537))));
  }

  /// CVE-2014-5461: the missing arguments would overwrite the table that lies behind the stack.
  @Test
  void aFunctionWithManyParametersDamagesNothing() {
    String parameters =
        IntStream.range(0, 190).mapToObj(i -> "p" + i + ",").collect(Collectors.joining());
    String script =
        """
        local function wide(%s ...) if p1 then return ... end end
        local all = {}
        local function deep(n) all[n] = {n} wide() if n < 2000 then deep(n + 1) end end
        deep(1)
        for n = 1, 2000 do assert(all[n][1] == n) end
        return 1""";
    assertEquals(":1", reply(eval(script.formatted(parameters))));
  }

  @Test
  void nothingOfAScriptIsLeftForTheNext() {
    String probe =
        "return {rawget(_G, 'x') or 0, ('a'):len(), tostring({}), math.random(1e9), false}";
    Program.Result first = eval(probe);
    assertEquals(
        ":1",
        reply(
            eval(
                "rawset(_G, 'x', 1) string.len = nil math.randomseed(1)"
                    + " redis.setresp(3) return 1")));
    assertEquals(first, eval(probe));
  }

  @Test
  void aScriptWritesKeysThatItDoesNotName() {
    assertEquals(2, eval(WRITE + "redis.call('copy', 'k', 'other')").writes().size());
  }

  @Test
  void aScriptPublishesOnlyIfItTakesEffect() {
    String publish = "redis.call('publish', 'news/a', 'b') ";
    assertEquals(1, publications(eval(publish)).size());
    assertEquals(List.of(), publications(eval(publish + "while 1 do end")));
    assertStopped("-NOPERM", eval(WRITE + "redis.call('publish', 'other', 'b')"));
  }

  private static List<Publication> publications(Program.Result result) {
    return ((ProgramAnswer.Replies) result.answer()).publications();
  }

  @Test
  void aMissingCommandWritesNothing() {
    assertStopped(
        "-ERR Unknown command",
        eval(WRITE + "redis.call('set', 'other', 1) redis.call('xadd', 'a', 'b')"));
    assertStopped("-ERR Unknown command", eval(WRITE + "redis.call('eval', '', 0)"));
  }

  @Test
  void anErrorKeepsEarlierWritesAndNamesItsLine() {
    Program.Result result = eval("#!lua\n" + WRITE + "\nlocal x = coroutine");
    assertTrue(
        reply(result).startsWith("-ERR user_script:3: 'coroutine' is not offered"), reply(result));
    assertEquals(1, result.writes().size());
  }

  @Test
  void aStoppedScriptLeavesTheOtherCommandsOfItsProgram() {
    var commands =
        List.of(
            List.of("SET", "k", "old"),
            List.of("EVAL", WRITE + "while 1 do end", "1", "k"),
            List.of("GET", "k"));
    assertEquals("$3 old", reply(new MemoryKeys().run(program(commands), NOW)));
  }

  @Test
  void aScriptThatOnlyReadsCannotWrite() {
    assertStopped("-ERR Write commands", run(List.of("EVAL_RO", WRITE, "1", "k")));
    assertStopped("-ERR Write commands", eval("#!lua flags=allow-oom,no-writes\n" + WRITE));
    assertStopped("-ERR Unexpected flag", eval("#!lua flags=what\n" + WRITE));
  }

  @Test
  void theTimeIsThatOfTheCluster() {
    assertEquals("*2 $10 1800000000 $6 123000", reply(eval("return redis.call('time')")));
  }

  @Test
  void theLargestValueCanBeReadAndWritten() {
    String script = "redis.call('set', KEYS[1], ARGV[1]) return #redis.call('get', KEYS[1])";
    assertEquals(":1048576", reply(run(List.of("EVAL", script, "1", "k", "x".repeat(1 << 20)))));
  }

  @Test
  void aScriptGivesUpAtTheBudgetOfItsProgramAndALockNeedsLittle() {
    long work =
        program(List.of(List.of("EVAL", "while 1 do end", "0")))
            .run(_ -> Optional.empty(), NOW, 250_000)
            .work();
    assertTrue(work > 250_000 && work < 260_000, "work " + work);
    String unlock =
        "if redis.call('get', KEYS[1]) == 'new' then return redis.call('del', KEYS[1]) end";
    assertTrue(eval(WRITE + unlock).work() < 100_000);
  }

  private static void assertStopped(String error, Program.Result result) {
    assertTrue(reply(result).startsWith(error), reply(result));
    assertEquals(Map.of(), result.writes());
  }

  private static Program.Result eval(String script) {
    return run(List.of("EVAL", script, "1", "k", "v"));
  }

  private static Program.Result run(List<String> words) {
    return new MemoryKeys().run(program(List.of(words)), NOW);
  }

  private static Program program(List<List<String>> commands) {
    var words = commands.stream().map(each -> each.stream().map(Bytes::of).toList()).toList();
    return new Program(words, new Keyspace.Context(0, 2, 7, 1 << 20, List.of(Bytes.of("news/"))));
  }

  private static String reply(Program.Result result) {
    return MemoryKeys.replies(result).getLast().bytes().text().replace("\r\n", " ").strip();
  }
}
