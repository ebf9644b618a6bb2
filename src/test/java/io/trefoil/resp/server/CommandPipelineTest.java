package io.trefoil.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.operation.Outcome;
import io.trefoil.resp.ErrorReplies;
import io.trefoil.resp.RawResp;
import io.trefoil.runtime.CapturedLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CommandPipelineTest extends TestPort {

  @Test
  void neighboursOnOneKeyShareAnOperationButNoError() throws IOException {
    start()
        .expect(
            "SET a x; INCR b; LPUSH b x; NONE; INCR b; GET a; STRLEN a; INCR b",
            "+OK; :1; -WRONGTYPE *; -ERR unknown command 'NONE'*; :2; x; :1; :3");
    assertEquals("Put a, Call b, Get a, Call b", operations());
  }

  /// No program ends as a snapshot does. Its writes may be applied, so they must not run again.
  @Test
  void aDefectIsLoggedAndAnsweredAsUnknown() throws IOException {
    try (var log = new CapturedLog(ErrorReplies.class)) {
      node.next(new Outcome.NoSnapshot());

      start().expect("INCR a; INCR a; GET b", "-UNKNOWN *; -UNKNOWN *; " + BEHIND);

      assertEquals("Call a", operations());
      assertEquals(1, log.causes.size());
    }
  }

  @Test
  void aMissingRightIsNotSharedEither() throws IOException {
    start("security.tokens=src/test/resources/guest.tokens")
        .expect("GET a; AUTH guest; GET a; INCR a; GET a", "-NOAUTH *; +OK; nil; -NOPERM *; nil");
    assertEquals("Get a", operations());
  }

  @Test
  void aCommandWaitsForEarlierOnesButAReplyNotForLaterOnes() throws IOException {
    RawResp client = start();
    client.send(RawResp.encode("SET a 1; SET slow 1; SET lock 1"));
    assertEquals("+OK", client.read());
    connect().expect("GET lock", "nil");
    node.gate.complete(null);
    assertEquals(List.of("+OK", "+OK"), client.read(2));
    assertEquals("Put a, Get lock, Put slow, Put lock", operations());
  }

  @Test
  void perKeyOtherKeysOvertakeButRepliesDoNot() throws IOException {
    RawResp client = start("resp.order=per-key");
    client.send(RawResp.encode("SET slow 5; INCR a; INCR slow; INCR a; SELECT 1; INCR a"));
    await(() -> operations().equals("Call a"));
    node.gate.complete(null);
    assertEquals(List.of("+OK", ":1", ":6", ":2", "+OK", ":1"), client.read(6));
  }

  @ParameterizedTest
  @ValueSource(strings = {"program", "per-key"})
  void eachKeyKeepsItsOrderInALongPipeline(String order) throws IOException {
    var random = new Random(1);
    int[] counts = new int[20];
    List<String> commands = new ArrayList<>();
    List<String> replies = new ArrayList<>();
    for (int i = 0; i < 3_000; i++) {
      int key = random.nextInt(1 + random.nextInt(counts.length));
      commands.add(i % 700 == 0 ? "PING" : "INCR k" + key);
      replies.add(i % 700 == 0 ? "+PONG" : ":" + ++counts[key]);
    }
    assertEquals(
        String.join("; ", replies), start("resp.order=" + order).ask(String.join(";", commands)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"EXISTS a", "EXPIRE a 100"})
  void aLongPipelineReadsALargeValue(String neighbour) throws IOException {
    RawResp client = start();
    client.expect("SET a " + LARGE, "+OK");
    client.send(RawResp.encode("GET a;" + neighbour).repeat(60));
    for (int i = 0; i < 60; i++) {
      assertTrue(List.of(LARGE, ":1").equals(client.read(2)));
    }
  }

  /// Each direction has more than the system's buffers take.
  @Test
  void aClientMayWriteAWholeLargePipelineBeforeItReads() throws IOException {
    RawResp client = start();
    client.send(RawResp.encode("SET a " + LARGE + "; GET a").repeat(24));
    for (int i = 0; i < 24; i++) {
      assertTrue(List.of("+OK", LARGE).equals(client.read(2)));
    }
  }

  @Test
  void noWaitingCommandOvertakesAFailedOneButTheNextPipelineRuns() throws IOException {
    RawResp client = start();
    node.next(UNKNOWN);
    client.expect(
        "INCR a; INCR a; DEL lock; GET a", "-UNKNOWN *; -UNKNOWN *" + ("; " + BEHIND).repeat(2));
    node.next(NOT_DONE);
    client.expect("SET b 1; INCR c", "-NOTDONE *trefoil.resp.timeout*; " + BEHIND);
    client.expect("INCR c", ":1");
    assertEquals("Call a, Put b, Call c", operations());
  }

  @ParameterizedTest
  @CsvSource({
    "MGET a b, " + BEHIND,
    "DBSIZE, " + BEHIND,
    "PUBLISH c 1, " + BEHIND,
    "MULTI; INCR a; EXEC, +OK; +QUEUED; " + BEHIND,
    "WATCH a; MULTI; INCR a; EXEC, " + BEHIND + "; +OK; +QUEUED; -EXECABORT *",
    "SELECT 1; ECHO a; PING, +OK; a; +PONG"
  })
  void behindAFailureOnlyCommandsOfTheConnectionItselfRun(String commands, String replies)
      throws IOException {
    RawResp client = start();
    node.next(NOT_DONE);
    client.expect("SET first 1; " + commands, "-NOTDONE *; " + replies);
    assertEquals("Put first", operations());
  }

  @Test
  void theTextOfAScriptsErrorStopsNothing() throws IOException {
    start()
        .expect(
            "EVAL return{err='UNKNOWN\\32x'} 0; EVAL return{err='NOTDONE\\32x'} 0; INCR a",
            "-UNKNOWN x; -NOTDONE x; :1");
  }

  /// A busy machine only makes it take longer.
  @Test
  void neighboursCountAgainstTheRateAndAreNotRefused() throws IOException {
    RawResp client = start("limits.operations-per-second=100");
    long begun = System.nanoTime();
    client.expect("INCR a;".repeat(130) + "INCR b", "*; :130; :1");
    assertTrue(System.nanoTime() - begun > TimeUnit.SECONDS.toNanos(1));
  }

  @Test
  void aClientThatEndsItsOutputGetsItsReplies() throws IOException {
    RawResp client = start();
    client.send("SET a 1\nPING\nGET a\nSET a hal");
    client.endOutput();
    assertEquals(List.of("+OK", "+PONG", "1", RawResp.CLOSED), client.read(4));
    assertEquals("Put a, Get a", operations());
  }
}
