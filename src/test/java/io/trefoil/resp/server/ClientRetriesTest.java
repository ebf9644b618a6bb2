package io.trefoil.resp.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.resp.RawResp;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients send a whole pipeline again after some errors, after their timeout, and if the
/// connection closes before the last reply. The port gives them no such cause once a write has run.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClientRetriesTest extends TestPort {
  private static final String SHORT = "resp.timeout=2s";

  @ParameterizedTest
  @ValueSource(strings = {"INCR a", "GET a", "MGET a b", "GET a; GET b", "GET a; INCR b"})
  void aTemporaryFailureHasACodeThatNoLibraryRepeats(String commands) throws IOException {
    node.next(NOT_DONE);
    start().expect(commands, "-NOTDONE *");
  }

  /// The first command does not end before the client has written the last.
  @Test
  @Tag("slow")
  void theNodeReadsALongPipelineBeforeItRunsIt() throws IOException {
    RawResp client = start();
    client.send(
        RawResp.encode("INCR slow") + RawResp.encode("ECHO " + "x".repeat(1_000)).repeat(10_000));
    await(() -> services.memory().requests().used() > 9 * MIB);
    node.gate.complete(null);
    assertEquals(1_000, client.read(10_001).getLast().length());
  }

  @Test
  void aTokenThatIsLostAfterAWriteIsNoCauseToConnectAgain(@TempDir Path folder) throws IOException {
    Path tokens =
        Files.writeString(folder.resolve("tokens"), "app writer " + TokenTable.hash("writer"));
    RawResp client = start("security.tokens=" + tokens);
    client.expect("INCR a; INCR b", "-NOAUTH *; -NOAUTH *");
    client.expect("AUTH writer; INCR a; RESET; GET a", "+OK; :1; +RESET; -NOPERM *");
  }

  @Test
  @Tag("slow")
  void aPipelineIsAnsweredAlthoughTheNodeIsNot() throws IOException {
    String rest = "INCR b;".repeat(5_000) + "PUBLISH c 1; MULTI; INCR b; EXEC";
    RawResp client = start(SHORT);
    client.expect("INCR a; INCR slow;" + rest, ":1; -UNKNOWN *; +OK; +QUEUED; " + BEHIND);
    assertEquals("Call a", operations());
    assertTrue(node.slowSource.hasLeft());
    client.expect("INCR b", ":1");
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "GET slow, -NOTDONE *",
    "MULTI; INCR slow; EXEC, +OK; +QUEUED; -UNKNOWN *",
    "EVAL return(1) 1 slow, -UNKNOWN *",
    "WATCH slow; MULTI; INCR a; EXEC, -NOTDONE *; -EXECABORT *",
    "MSET slow 1 z 1, -UNKNOWN *",
    "CLIENT SETINFO LIB-NAME go-redis(); SET slow 1; SET a 1, +OK; -UNKNOWN *; " + BEHIND,
    "CLIENT SETINFO LIB-NAME redis-py; INCR slow; INCR a, +OK; -UNKNOWN *; " + BEHIND
  })
  void everyKindOfCommandIsAnsweredWhenItsTimeIsOver(String commands, String replies)
      throws IOException {
    RawResp client = start(SHORT);
    try {
      client.expect(commands, replies);
      client.expect("INCR other", ":1");
    } finally {
      node.gate.complete(null);
    }
  }

  /// At this rate, 300 commands take three seconds.
  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "go-redis(), SET a 1, true",
    "go-redis(), GET a, true",
    "'', SET a 1, false",
    "'', HSET a method GET, false",
    "'', INCR a, false",
    "redis-py, INCR a, false"
  })
  void onlyAPipelineOfGoRedisHasOneTimeout(String library, String command, boolean isCut)
      throws IOException {
    RawResp client = start(SHORT, "limits.operations-per-second=100");
    client.ask(library.isEmpty() ? "PING" : "CLIENT SETINFO LIB-NAME " + library);
    assertEquals(isCut, client.ask((command + ";").repeat(300)).contains("-NOTDONE"));
  }

  /// The event loops stand still for longer than go-redis waits.
  @Test
  void aPipelineOfGoRedisIsCutOffIfEvenItsRefusalsAreLate() throws IOException {
    RawResp client = start("resp.timeout=500ms");
    client.ask("CLIENT SETINFO LIB-NAME go-redis()");
    client.send(RawResp.encode("INCR slow;" + "INCR a;".repeat(1_000)));
    await(() -> services.memory().requests().used() > 0);
    vertx.getEventLoopGroup().forEach(loop -> loop.execute(ClientRetriesTest::stall));

    List<String> replies = client.read(1_001);

    assertTrue(replies.contains(CUT_OFF + "go-redis would not wait for the rest."));
    assertEquals("", operations());
  }

  private static void stall() {
    assertDoesNotThrow(() -> Thread.sleep(700));
  }

  @Test
  void anOverloadedNodeGetsNoExtraTime() throws IOException {
    start().send(RawResp.encode("INCR slow"));
    node.reached.join();
    node.gate.complete(null);
    assertFalse(node.slowSource.acceptsLongerTimeout());
  }
}
