package io.trefoil.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.operation.Operation;
import io.trefoil.resp.RawResp;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RespTransactionTest extends TestPort {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    MULTI; EXEC                                        | +OK; []
    EXEC; DISCARD                                      | -ERR EXEC without*; -ERR DISCARD without*
    MULTI; INCR a; DISCARD; GET a                      | +OK; +QUEUED; +OK; nil
    MULTI; MULTI; INCR a; EXEC; GET a                  | +OK; -ERR *inside*; -EXECABORT *; nil
    MULTI; WATCH a; INCR a; EXEC; GET a                | +OK; -ERR *inside*; -EXECABORT *; nil
    MULTI; SET a x; INCR a; PING a b; EXEC; GET a      | *; [+OK, -ERR *, -ERR *]; x
    MULTI; INCR a; GET; EXEC; GET a                    | *; -EXECABORT *; nil
    MULTI; INCR a; BLPOP a 100; EXEC; GET a            | *; -EXECABORT *; nil
    MULTI; SELECT 1; INCR a; EXEC; GET a               | *; -EXECABORT *; nil
    MULTI; INCR a; RESET; GET a                        | *; +RESET; nil
    MULTI; INCR a; INCR b; EXEC; GET a                 | *; [:1, :1]; 1
    MULTI; INCR a; MSET a 5 b 1; EXEC; GET a           | *; [:1, +OK]; 5
    MULTI; INCR a; DBSIZE; EXEC; GET a                 | *; -EXECABORT *; nil
    WATCH a; SET a 1; DEL a; MULTI; INCR a; EXEC       | *; nil
    WATCH a; DEL a; MULTI; INCR a; EXEC                | *; [:1]
    WATCH b; MULTI; INCR a; EXEC                       | *; [:1]
    WATCH b; INCR b; MULTI; INCR a; EXEC; GET a        | *; nil; nil
    WATCH a; INCR a; SELECT 1; MULTI; INCR a; EXEC     | *; nil
    SET a 1; MOVE a 1; GET a; SELECT 1; GET a          | +OK; :1; nil; +OK; 1
    WATCH a; MULTI; INCR a; UNWATCH; EXEC              | *; [:1, +OK]
    WATCH a; SET a 1; MULTI; SET a 2; EXEC; GET a      | *; nil; 1
    WATCH a; SET a 1; WATCH a; MULTI; INCR a; EXEC     | *; nil
    WATCH a; SET a 1; UNWATCH; MULTI; INCR a; EXEC     | *; [:2]
    WATCH a; SET a 1; MULTI; EXEC; MULTI; EXEC         | *; nil; +OK; []
    SET a 1; WATCH a; MULTI; GET a; EXEC               | *; [1]
    SET a 1; WATCH a; SET a 1; MULTI; GET a; EXEC      | *; nil
    SET a 1; WATCH a; DEL a; MULTI; INCR a; EXEC       | *; nil
    WATCH a b; MULTI; PING; EXEC                       | *; [+PONG]
    WATCH a b; INCR b; MULTI; PING; EXEC               | *; nil
    """)
  void transactionsAnswerAsDocumented(String commands, String replies) throws IOException {
    start().expect(commands, replies);
  }

  @Test
  void oneKeyIsOneOperation() throws IOException {
    start()
        .expect(
            "MULTI; MSET a 1; PING; INCR a; MGET a a; DEL a a; EXEC",
            "*; [+OK, +PONG, :2, [2, 2], :1]");
    assertEquals("Call a", operations());
  }

  @Test
  void aScriptIsOneOfItsCommands() throws IOException {
    RawResp client = start();
    String sha = client.ask("SCRIPT LOAD return(redis.call('INCR',KEYS[1]))");
    client.expect(
        "WATCH a; MULTI; INCR a; EVALSHA " + sha + " 1 a; EVALSHA none 1 a; EVAL return(7) 0; EXEC",
        "*; [:1, :2, -NOSCRIPT *, :7]");
  }

  @Test
  void severalKeysAreOneTransaction() throws IOException {
    start()
        .expect("MULTI; MSET a 1 b 2; EXPIRE b 9; PING; DEL c a; EXEC", "*; [+OK, :1, +PONG, :1]");
    assertEquals("ProgramTransaction a", operations());
  }

  @Test
  void aCommandOnSeveralKeysKeepsItsPlace() throws IOException {
    start().expect("MULTI; INCR a; RENAME a b; INCR a; INCR b; EXEC", "*; [:1, +OK, :1, :2]");
  }

  @Test
  void aLongTransactionNeedsNoDeepStack() throws IOException {
    start().expect("MULTI;" + "INCR a; PING;".repeat(5_000) + "EXEC", "*:5000, +PONG]");
  }

  @Test
  void aScriptThatFindsAnotherKeyRunsAgainAsATransaction() throws IOException {
    start()
        .expect(
            "SET a b; EVAL return(redis.call('INCR',redis.call('GETSET',KEYS[1],'c'))) 1 a; MGET a b c",
            "+OK; :1; [c, 1, nil]");
  }

  @Test
  void tooManyKeysAreRefusedTogether() throws IOException {
    List<String> pairs =
        IntStream.rangeClosed(0, Operation.Transaction.MAX_SIZE).mapToObj(i -> i + " v").toList();
    String error = "-ERR A transaction may use 1,000 keys*";
    RawResp client = start();
    client.expect("MSET " + String.join(" ", pairs), error);

    assertEquals("", operations());
  }

  @Test
  void aTransactionDoesNotRunWithoutItsWatch() throws IOException {
    node.next(NOT_DONE);
    RawResp client = start();
    client.expect("WATCH a", "-NOTDONE *");
    client.expect("MULTI; INCR a; EXEC; GET a", "+OK; +QUEUED; -EXECABORT *; nil");
  }

  @Test
  void execSaysWhetherItMayHaveTakenEffect() throws IOException {
    node.next(NOT_DONE);
    node.next(UNKNOWN);
    RawResp client = start();
    client.expect("MULTI; INCR a; INCR b; EXEC", "*; -NOTDONE *");
    client.expect("MULTI; INCR a; INCR b; EXEC", "*; -UNKNOWN *");
  }

  @Test
  void aTransactionThatIsTooLargeDoesNothing() throws IOException {
    RawResp client = start();
    client.expect(
        "MULTI;" + ("SET a " + LARGE + ";").repeat(9) + "EXEC", "*batch-bytes*; -EXECABORT *");
    client.expect("MULTI; INCR a; SET a x" + LARGE + "; EXEC", "*value-bytes*; -EXECABORT *");
    assertEquals("", operations());
  }

  @Test
  void theKeysOfAWatchDoNotWaitForEachOther() throws IOException {
    RawResp client = start();
    client.send(RawResp.encode("WATCH slow a"));
    await(() -> operations().contains("Get a"));
    node.gate.complete(null);
    assertEquals("+OK", client.read());
  }

  @Test
  void aWatchOfTooManyKeysIsRefusedBeforeAnyIsRead() throws IOException {
    start()
        .expect(
            "WATCH" + " a".repeat(1_001) + "; MULTI; INCR a; EXEC",
            "-ERR WATCH takes at most 1000 keys.; +OK; +QUEUED; -EXECABORT *");
    assertEquals("", operations());
  }

  @Test
  void aTransactionWithoutMemoryDoesNothing() throws IOException {
    RawResp client = start();
    try (var _ = services.memory().requests().take("other", 30 * MIB);
        var _ = services.memory().requests().take("third", 12 * MIB)) {
      client.expect(
          "MULTI; INCR a; SET a " + LARGE + "; EXEC",
          "+OK; +QUEUED; -NOTDONE *request-memory*; -EXECABORT *");
      client.expect("GET a", "nil");
    }
  }
}
