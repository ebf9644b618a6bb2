package io.trefoil.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.resp.RawResp;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A port that stops finishes what has arrived, and ends each connection when it is idle.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StoppingPortTest extends TestPort {

  @Test
  void aPipelineIsFinishedWhileOtherClientsMoveOn() throws IOException {
    RawResp idle = start();
    idle.expect("PING", "+PONG");
    RawResp busy = connect();
    busy.send(RawResp.encode("INCR slow; MSET b 1 c 1;" + "INCR a;".repeat(3_000)));
    node.reached.join();

    var stopped = stopWithin(WaitLimit.MAX_WAIT);

    assertEquals(RawResp.CLOSED, idle.read());
    assertThrows(ConnectException.class, this::connect);
    assertFalse(stopped.isDone());
    node.gate.complete(null);
    assertEquals(List.of(":3000", RawResp.CLOSED), busy.read(3_003).subList(3_001, 3_003));
    stopped.join();
  }

  @Test
  void aWatchKeepsItsConnectionUntilExec() throws IOException {
    RawResp client = start();
    client.expect("WATCH a", "+OK");

    var stopped = stopWithin(WaitLimit.MAX_WAIT);

    client.expect("GET a", "nil");
    assertFalse(stopped.isDone());
    client.expect("MULTI; SET a 1; EXEC", "+OK; +QUEUED; [+OK]");
    assertEquals(RawResp.CLOSED, client.read());
  }

  /// Each of the callers that share the connection sends its next command when it has its reply.
  @Test
  void aSharedConnectionEndsWithoutAnErrorOrALostCommand() throws IOException {
    RawResp client = start();
    client.send(RawResp.encode("INCR a; INCR b").repeat(16));
    assertEquals(":1", client.read());

    var _ = stopWithin(WaitLimit.MAX_WAIT);

    int replies = 1;
    for (String reply = client.read(); !reply.equals(RawResp.CLOSED); reply = client.read()) {
      assertTrue(reply.startsWith(":"), reply);
      client.send(RawResp.encode(++replies % 2 == 0 ? "INCR a" : "INCR b"));
    }
    assertEquals(replies, node.requests().size());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3_000})
  void atTheLimitThePipelineEndsWithALineThatIsNoReply(int waiting) throws IOException {
    RawResp idle = start();
    idle.expect("WATCH w", "+OK");
    RawResp client = connect();
    client.send(RawResp.encode("INCR slow;" + "INCR a;".repeat(waiting)));
    node.reached.join();

    var _ = stopWithin(Duration.ZERO);

    assertEquals(RawResp.CLOSED, idle.read());
    settle();
    node.gate.complete(null);
    assertEquals(List.of(":1", CUT_OFF + "The node is stopping.", RawResp.CLOSED), client.read(3));
    assertFalse(operations().contains("Call a"), operations());
  }

  private CompletableFuture<Void> stopWithin(Duration time) {
    var stopped = port.endConnections(time);
    settle();
    return stopped;
  }
}
