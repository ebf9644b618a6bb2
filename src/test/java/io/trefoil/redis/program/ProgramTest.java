package io.trefoil.redis.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Operation.Update;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.KeyType;
import io.trefoil.redis.WorkBudget;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Strings and expiry at a known time, and what holds for a program as a whole.
class ProgramTest {
  private static final int LIMIT = 1 << 20;
  private static final String TOO_LARGE = MemoryKeys.text(Program.TOO_LARGE);
  private static final Version VERSION =
      new Version(new Ballot(1, new HybridTimestamp(2), new NodeId(3), 4));

  private Optional<Record> record = Optional.empty();
  private long now = 10_000;
  private int writes;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      SET k a XX; set k b nx; SET k c NX GET; SETNX k d; GET k | $-1 +OK $1 b :0 $1 b
      SET k a; SET k b IFEQ x; SET k c IFEQ a; GETDEL k; TYPE k | +OK $-1 +OK $1 c +none
      SET k a; DELIFEQ k b; DELIFEQ k a; EXISTS k | +OK :0 :1 :0
      MSET k a k b; MGET k k; TOUCH k k; DEL k k; UNLINK k | +OK *2 $1 b $1 b :2 :1 :0
      APPEND k abc; SETRANGE k 2 xy; GETRANGE k 1 -2; STRLEN k | :3 :4 $2 bx :4
      INCRBY k 5; DECRBY k 7; DECR k; INCRBYFLOAT k .5 | :5 :-2 :-3 $4 -2.5
      PSETEX k 1500 a; TTL k; PTTL k; EXPIRETIME k; PEXPIRETIME k | +OK :2 :1500 :12 :11500
      SETEX k 5 a; GETSET k b; TTL k; EXPIREAT k 10; TTL k | +OK $1 a :-1 :1 :-2
      SET k a; GETEX k EXAT 13; TTL k; GETEX k PERSIST; PERSIST k | +OK $1 a :3 $1 a :0
      SET k a; EXPIRE k 5 GT; EXPIRE k 5 XX; EXPIRE k 5 LT; EXPIRE k 6 NX | +OK :0 :0 :1 :0
      SET k a PXAT 9223372036854775807; EXPIRETIME k | +OK :9223372036854776
      SET k a PX 9223372036854775807; EXISTS k | -ERR invalid expire time in 'set' command :0
      SET k a EX 1 KEEPTTL; SET k a NX XX | -ERR syntax error -ERR syntax error
      INCR k; INCRBY k 9223372036854775807 | :1 -ERR increment or decrement would overflow
      GETEX k EX 0 | -ERR invalid expire time in 'getex' command
          MSET k a k | -ERR wrong number of arguments for 'mset' command
      SET k a; DEL k other | needs other
      """)
  void commandsReplyInOrder(String commands, String replies) {
    assertEquals(replies, run(commands));
  }

  @Test
  void largeCollectionsAreNotDecodedTogether() {
    String members =
        IntStream.range(0, 80_000)
            .mapToObj(i -> "\"" + i + "\"")
            .collect(Collectors.joining(",", "[", "]"));
    var set =
        Optional.of(
            Record.of(VERSION, new Value(Bytes.of(members).array(), KeyType.SET.contentType())));
    List<Bytes> first = List.of(Bytes.of("SCARD"), Bytes.of("a"));
    List<Bytes> second = List.of(Bytes.of("SCARD"), Bytes.of("b"));
    assertInstanceOf(
        ProgramAnswer.Replies.class,
        Program.of(List.of(first, first)).run(_ -> set, now, WorkBudget.MAX_WORK).answer());
    assertEquals(
        Program.TOO_LARGE,
        Program.of(List.of(first, second)).run(_ -> set, now, WorkBudget.MAX_WORK).answer());
  }

  @Test
  void editsKeepTheExpiryToTheMillisecond() {
    run("SET k 1 PX 100");
    now += 99;
    assertEquals(":2 :2 +OK :1", run("INCR k; APPEND k 0; SET k 7 KEEPTTL; PTTL k"));
    now++;
    assertEquals(":1 :-1", run("INCR k; PTTL k"));
  }

  @Test
  void theSameValueIsAWriteButARefusalIsNone() {
    run("DEL k; EXPIRE k 1; SET k a XX");
    run("SET k a");
    run("SETNX k b; PERSIST k; INCR k; GETEX k");
    assertEquals(1, writes);
    run("SET k a");
    assertEquals(2, writes);
  }

  @Test
  void httpAndRedisShareACounter() {
    run("INCR k; PEXPIRE k 50");
    assertEquals("text/plain", contentType());
    apply(new Operation.Add(new Key("k"), 5, LIMIT, new Condition.Always()).apply(record, 0));
    assertEquals(":7 :50", run("INCR k; PTTL k"));
  }

  @Test
  void anEditKeepsTheContentTypeAndSetDoesNot() {
    apply(new Update.To(Optional.of(new Value(new byte[1], "text/csv")), 0, Optional.empty()));
    run("APPEND k a; SETRANGE k 0 b; EXPIRE k 5");
    assertEquals("text/csv", contentType());
    run("SET k a");
    assertEquals(Value.OCTETS, contentType());
  }

  @Test
  void aCommandAboveTheSizeLimitFailsAlone() {
    String error = "-ERR string exceeds maximum allowed size of 1048576 bytes ";
    assertEquals(
        ":1048576 " + error + error + ":1048576",
        run("SETRANGE k 1048575 a; APPEND k b; SETRANGE k 9223372036854775807 c; STRLEN k"));
  }

  @Test
  void aWriteWhoseRepliesDoNotFitIsNotDone() {
    run("SETRANGE k 1048575 a");
    assertEquals(TOO_LARGE, run("GET k; GETDEL k"));
    assertEquals(TOO_LARGE, run("GET k; ".repeat(9)));
    assertTrue(run("GETDEL k").startsWith("$1048576 "));
    assertTrue(Program.MAX_WRITE_REPLY_BYTES <= Operation.Call.MAX_BYTES);
  }

  @Test
  void tooMuchWorkWritesNothing() {
    assertEquals(TOO_LARGE, run("SETRANGE k 1048575 a; ".repeat(1_000)));
    assertEquals(0, writes);
  }

  @Test
  void aProgramThatGivesUpReportsMoreWorkThanItWasAllowed() {
    Program program = program("INCR k; INCR k");
    long work = program.run(_ -> record, now, WorkBudget.MAX_WORK).work();
    assertFalse(program.run(_ -> record, now, work).writes().isEmpty());
    for (long allowed = 0; allowed < work; allowed++) {
      Program.Result result = program.run(_ -> record, now, allowed);
      assertTrue(result.writes().isEmpty());
      assertTrue(result.work() > allowed);
    }
  }

  private String contentType() {
    return record.flatMap(Record::value).orElseThrow().contentType();
  }

  private static Program program(String commands) {
    var words =
        Stream.of(commands.split("; "))
            .map(command -> Stream.of(command.split(" ")).map(Bytes::of).toList())
            .toList();
    return Program.of(words);
  }

  private String run(String commands) {
    byte[] program = ProgramCodec.encode(program(commands), Optional.of(Bytes.of("k")));
    Optional<Record> live = record.filter(each -> each.visibleAt(now));
    Update update = new ProgramInterpreter().run(program, live, now, Long.MAX_VALUE).update();
    return MemoryKeys.text(ProgramCodec.answer(apply(update).orElseThrow()));
  }

  private Optional<Value> apply(Update update) {
    if (update instanceof Update.To(var value, long expiresAtMillis, var reply)) {
      writes++;
      record = Optional.of(new Record(VERSION, value, expiresAtMillis));
      return reply;
    }
    return Optional.of(((Update.Keep) update).reply());
  }
}
