package io.trefoil.resp.server;

import static io.trefoil.resp.server.RespConnection.FORCED_LEAVE_SECONDS;
import static io.trefoil.resp.server.RespConnection.LEAVE_SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.resp.RawResp;
import io.trefoil.runtime.view.Readiness;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A node that cannot serve closes its connections, so that their clients try another node.
class UnreadyNodeTest extends TestPort {

  private static final Readiness READY = new Readiness(true, "It is ready.", Map.of());
  private static final Readiness ISOLATED =
      new Readiness(false, "It is isolated.", Map.of("lease", true));

  @Test
  void anIdleConnectionIsClosedWithoutAReply() throws IOException {
    RawResp client = served(start());
    pass(LEAVE_SECONDS - 1, ISOLATED);
    served(client);

    pass(1, ISOLATED);

    assertEquals(RawResp.CLOSED, client.read());
  }

  @Test
  void shortOutagesDoNotAddUp() throws IOException {
    RawResp client = served(start());
    pass(LEAVE_SECONDS - 1, ISOLATED);
    pass(1, READY);
    pass(LEAVE_SECONDS - 1, ISOLATED);
    served(served(client));
  }

  @Test
  void aNewConnectionHasTimeToLearnWhy() throws IOException {
    start();
    pass(10 * LEAVE_SECONDS, ISOLATED);
    RawResp client = served(connect());
    client.expect("PING", "-NOTDONE *");
    pass(LEAVE_SECONDS - 1, ISOLATED);
    node.next(NOT_DONE);
    client.expect("GET a", "-NOTDONE *");

    pass(1, ISOLATED);

    assertEquals(RawResp.CLOSED, client.read());
  }

  @Test
  void aJoiningNodeKeepsItsClientsWhileItHasALease() throws IOException {
    RawResp client = served(start());
    pass(
        10 * LEAVE_SECONDS,
        new Readiness(false, "", Map.of("partitionsInShare", 9L, "lease", true)));
    served(served(client));

    pass(LEAVE_SECONDS, new Readiness(false, "", Map.of("partitionsInShare", 9L, "lease", false)));

    assertEquals(RawResp.CLOSED, client.read());
  }

  @Test
  void aCommandThatHasArrivedInPartIsAnswered() throws IOException {
    RawResp client = start();
    client.send(RawResp.encode("PING") + "*2\r\n$4\r\nECHO\r\n$4\r\nha");
    assertEquals("+PONG", client.read());

    pass(FORCED_LEAVE_SECONDS - 1, ISOLATED);
    client.send("lf\r\n");

    assertEquals(List.of("half", RawResp.CLOSED), client.read(2));
  }

  @Test
  void aTransactionMayEndFirst() throws IOException {
    RawResp client = start();
    client.expect("WATCH a", "+OK");
    pass(LEAVE_SECONDS, ISOLATED);
    client.expect("MULTI; SET a 1", "+OK; +QUEUED");
    pass(FORCED_LEAVE_SECONDS - LEAVE_SECONDS - 1, ISOLATED);

    client.expect("EXEC", "[+OK]");

    assertEquals(RawResp.CLOSED, client.read());
  }

  @Test
  void aTransactionThatStaysOpenIsDiscarded() throws IOException {
    RawResp client = start();
    client.expect("MULTI; SET a 1", "+OK; +QUEUED");

    pass(FORCED_LEAVE_SECONDS, ISOLATED);

    assertEquals(RawResp.CLOSED, client.read());
    assertEquals("", operations());
  }

  @Test
  void aPipelineMayEndFirst() throws IOException {
    assertEquals(List.of("+OK", "+OK", "+OK", RawResp.CLOSED), slowPipeline(LEAVE_SECONDS));
  }

  @Test
  void aPipelineThatTakesTooLongIsCutOff() throws IOException {
    assertEquals(
        List.of("+OK", CUT_OFF + "It is isolated.", RawResp.CLOSED, RawResp.CLOSED),
        slowPipeline(FORCED_LEAVE_SECONDS));
    assertEquals(1, node.requests().size());
  }

  @Test
  void commandsRunAlthoughTheirClientHasLeft() throws IOException {
    RawResp client = start();
    client.send(RawResp.encode("ECHO unread; SET slow 1; SET a 1; SET b 1"));
    await(node.reached::isDone);
    client.reset();
    served(connect());
    node.gate.complete(null);
    await(() -> node.requests().size() == 3);
  }

  private List<String> slowPipeline(int seconds) throws IOException {
    RawResp client = start();
    client.send(RawResp.encode("SET slow 1; SET a 1; SET b 1"));
    await(node.reached::isDone);
    pass(seconds, ISOLATED);
    node.gate.complete(null);
    return client.read(4);
  }

  private static RawResp served(RawResp client) throws IOException {
    client.expect("ECHO a", "a");
    return client;
  }

  /// Returns when all connections have seen these seconds.
  private void pass(int seconds, Readiness readiness) {
    node.show(readiness);
    for (int i = 0; i < seconds; i++) {
      port.secondPassed();
    }
    settle();
  }
}
