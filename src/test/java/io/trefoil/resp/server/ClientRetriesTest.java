package io.trefoil.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.resp.RawResp;
import io.trefoil.runtime.access.TokenTable;
import io.trefoil.runtime.view.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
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
  private static final String LATE = "-TRYAGAIN The pipeline took longer *";

  @ParameterizedTest
  @CsvSource({
    "INCR a, -TRYAGAIN *",
    "GET a; GET b, -TRYAGAIN *; nil",
    "GET a; INCR b, -NOTDONE *; :1",
    "GET a; GET b; SET c 1, -NOTDONE *; nil; +OK",
    "GET a; PING; INCR b, -NOTDONE *; +PONG; :1",
    "MGET a b; MULTI; INCR b; EXEC, -NOTDONE *; [:1]",
    "GET a; PUBLISH c 1, -NOTDONE *; :0",
    "MGET a b; EVAL return(1) 1 b, -NOTDONE *; :1"
  })
  void theFirstReplyIsTryagainOnlyIfNoWriteFollows(String commands, String replies)
      throws IOException {
    RawResp client = start();
    client.expect("INCR before; EVAL return(1) 1 b", ":1; :1");
    node.next(NOT_DONE);
    client.expect(commands, replies);
  }

  @Test
  void aWriteMayStillBeOnItsWayBehindManyReads() throws IOException {
    node.next(NOT_DONE);
    start().expect("GET a;" + "GET b;".repeat(100), "-NOTDONE *");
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
    client.expect("INCR a; INCR slow;" + rest, ":1; -UNKNOWN *; +OK; +QUEUED; " + LATE);
    assertEquals("Call a", operations());
    assertTrue(node.slowSource.hasLeft());
    client.expect("INCR b", ":1");
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "GET slow, -TRYAGAIN *",
    "MULTI; INCR slow; EXEC, +OK; +QUEUED; -UNKNOWN *",
    "EVAL return(1) 1 slow, -UNKNOWN *",
    "WATCH slow; MULTI; INCR a; EXEC, -NOTDONE *; -EXECABORT *",
    "CLIENT SETINFO LIB-NAME go-redis(); SET slow 1; SET a 1, +OK; -UNKNOWN *; " + LATE,
    "CLIENT SETINFO LIB-NAME redis-py; INCR slow; INCR a, +OK; -UNKNOWN *; :1"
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
  @CsvSource({"go-redis(), SET a 1, true", "'', INCR a, true", "redis-py, INCR a, false"})
  void aPipelineIsCutShortIfItsClientWouldRepeatIt(String library, String command, boolean isCut)
      throws IOException {
    RawResp client = start(SHORT, "limits.operations-per-second=100");
    client.ask(library.isEmpty() ? "PING" : "CLIENT SETINFO LIB-NAME " + library);
    assertEquals(isCut, client.ask((command + ";").repeat(300)).contains("pipeline took longer"));
  }

  @Test
  @Tag("slow")
  void aBulkLoadTakesAsLongAsItNeeds() throws IOException {
    RawResp client = start(SHORT, "limits.operations-per-second=100");
    assertFalse(client.ask("SET a 1;".repeat(300)).contains("-"));
  }

  @Test
  void anOverloadedNodeGetsNoExtraTime() throws IOException {
    start().send(RawResp.encode("INCR slow"));
    node.reached.join();
    node.gate.complete(null);
    assertFalse(node.slowSource.acceptsLongerTimeout());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeAnswersAllThatHasArrivedBeforeItLeaves(boolean isStopping) throws IOException {
    RawResp client = start();
    client.send(RawResp.encode("INCR slow; MSET b 1 c 1;" + "INCR a;".repeat(3_000)));
    node.reached.join();
    if (isStopping) {
      var _ = port.endConnections();
    } else {
      node.show(new Readiness(false, "It is isolated.", Map.of()));
      Collections.nCopies(RespConnection.FORCED_LEAVE_SECONDS, port)
          .forEach(RespPort::secondPassed);
    }
    vertx.getEventLoopGroup().forEach(loop -> loop.submit(() -> {}).syncUninterruptibly());
    node.gate.complete(null);

    assertEquals(3_002, client.read(3_003).indexOf(RawResp.CLOSED));
  }
}
