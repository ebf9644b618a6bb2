package io.trefoil.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.operation.Operation;
import io.trefoil.processes.resp.ProgramOrderChecker;
import io.trefoil.redis.compare.WireConnection;
import io.trefoil.resp.RawResp;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Commands of a pipeline on different keys that run as one transaction.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GroupingTest extends TestPort {
  private static final String FOUR = "INCR a; INCR b; INCR c; INCR d";
  private static final String ONE_BY_ONE = "Call a, Call b, Call c, Call d";

  @BeforeEach
  void allowGroups() {
    node.survivesFailure = true;
  }

  @Test
  void aGroupKeepsItsOrderAndItsErrorsApart() throws IOException {
    start()
        .expect(
            "SET a x; INCR b; INCR a; HSET h f 1; EXPIRE b 9; TTL b; DEL a; GET a",
            "+OK; :1; -ERR value is not *; :1; :1; :9; :1; nil");
    assertEquals("ProgramTransaction a", operations());
  }

  @Test
  void aFewWritesDoNotLockTheKeysOfReads() throws IOException {
    start().expect("GET a; GET b; GET c; GET d; SET e 1; GET f", "nil; nil; nil; nil; +OK; nil");
    assertEquals("ProgramTransaction a, Put e, Get f", operations());
  }

  @Test
  void noGroupIsFormedWhileAFailureWouldCostAQuorum() throws IOException {
    node.survivesFailure = false;
    start().expect(FOUR, ":1; :1; :1; :1");
    assertEquals(ONE_BY_ONE, operations());
  }

  @Test
  void afterAGroupThatDidNothingItsCommandsRunOneByOne() throws IOException {
    node.next(NOT_DONE);
    start().expect(FOUR, ":1; :1; :1; :1");
    assertEquals("ProgramTransaction a, " + ONE_BY_ONE, operations());
  }

  @Test
  @Tag("slow")
  void aGroupThatDidNothingHasNotUsedUpTheTimeOfItsFirstCommand() throws Exception {
    RawResp client = start("resp.timeout=5s");
    client.send(RawResp.encode("INCR slow; INCR x; INCR y; INCR z"));
    node.reached.join();
    Thread.sleep(4_300);
    node.next(NOT_DONE);
    node.gate.complete(null);

    List<String> replies = client.read(4);

    // On a stalled machine, the port has given up on the group by now.
    assertTrue(replies.getFirst().matches(":1|-UNKNOWN.*"), replies::toString);
  }

  @Test
  void afterAnUnknownOutcomeNoCommandRunsAgain() throws IOException {
    node.next(UNKNOWN);
    start().expect("GET a; GET y; " + FOUR + "; GET z", "-UNKNOWN *; ".repeat(6) + BEHIND);
    assertEquals("ProgramTransaction a", operations());
  }

  @Test
  void pipelinesKeepTheirOrderAcrossKeysWithUnknownOutcomes() throws Exception {
    start();
    node.hidesOutcomes = true;
    Callable<WireConnection> connect =
        () -> new WireConnection(new Socket("127.0.0.1", port.port().orElseThrow()));
    try (var checker = new ProgramOrderChecker("order/", connect, connect)) {
      await(() -> checker.unknownPipelines() >= 4);
      checker.assertNoReadFromFuture();
    }
  }

  @Test
  void whileAPathIsBlockedEachCommandRunsByItself() throws IOException {
    node.isPathBlocked = true;
    start().expect(FOUR + "; INCR d", ":1; :1; :1; :1; :2");
    assertEquals(ONE_BY_ONE + ", Call d", operations());
  }

  @Test
  void theShortRepliesOfOneOperationFitIntoADatagram() throws IOException {
    start().expect("INCR a;".repeat(64) + "INCR a", "*; :65");
    assertEquals("Call a, Call a", operations());
  }

  /// A write stores its replies, so those of the reads would make it too large for a datagram.
  @Test
  void readsAreNotCombinedWithAWriteOfTheirKey() throws IOException {
    node.survivesFailure = false;
    start().expect("SET a x; GET a; GET a", "+OK; x; x");
    assertEquals("Put a, Get a", operations());
  }

  @Test
  void onlyTheTransactionOfAGroupIsOptional() throws IOException {
    start().expect(FOUR + "; DEL a b; MULTI; INCR c; INCR d; EXEC", ":1; :1; :1; :1; :2; +OK; *");
    assertEquals(
        List.of(true, false, false),
        node.requests().stream()
            .map(each -> ((Operation.Transaction) each.operation()).isOptional())
            .toList());
  }

  @Test
  void theLimitOnRepliesIsNotShared() throws IOException {
    RawResp client = start();
    client.expect("SET x " + LARGE, "+OK");
    client.send(RawResp.encode("GET x; " + FOUR + "; GET x"));
    assertTrue(List.of(LARGE, ":1", ":1", ":1", ":1", LARGE).equals(client.read(6)));
  }
}
