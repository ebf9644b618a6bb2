package io.trefoil.resp.server;

import io.trefoil.resp.RawResp;
import io.trefoil.resp.SizeReports;
import io.trefoil.runtime.CapturedLog;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Commands that are larger than a transaction or a value may be.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SizeLimitsTest extends TestPort {
  private static final String MANY =
      IntStream.range(0, 1_500).mapToObj(i -> " k" + i).collect(Collectors.joining());

  @Test
  void thousandsOfKeysGetTheRepliesOfRedis() throws IOException {
    RawResp client = start("resp.key-by-key-reads=true");
    client.expect("SET k0 first; SET k1499 last; HSET k7 f 1", "+OK; +OK; :1");

    client.expect("MGET" + MANY, "*first*nil*last*");
    client.expect("EXISTS k0" + MANY + "; DEL k0" + MANY + "; TOUCH" + MANY, ":4; :3; :0");
  }

  @Test
  void scriptExistsTakesAThousandHashes() throws IOException {
    start()
        .expect(
            "SCRIPT EXISTS" + " a".repeat(1_001), "-ERR SCRIPT EXISTS takes at most 1000 hashes.");
  }

  @Test
  void aBadKeyAtTheEndDeletesNothing() throws IOException {
    start()
        .expect(
            "SET k0 1; DEL" + MANY + " " + "k".repeat(600) + "; GET k0",
            "+OK; -ERR The key has 600 *; 1");
  }

  @Test
  void aPartIsRepeatedOnlyIfItDidNothing() throws IOException {
    RawResp client = start();
    client.expect("SET k0 1", "+OK");

    node.next(NOT_DONE);
    client.expect("DEL" + MANY, ":1");
    node.next(UNKNOWN);
    client.expect("DEL" + MANY, "-UNKNOWN Some keys may be deleted*");
  }

  @Test
  @Tag("slow")
  void theLogNamesTheKeyOfEachLimit() throws IOException {
    RawResp client = start("limits.value-bytes=1024");
    String part = "x".repeat(450);
    try (var log = new CapturedLog(SizeReports.class)) {
      // Other tests may have used up the lines of these ten seconds.
      for (List<String> each :
          List.of(
              List.of(
                  "DEL a; RPUSH a " + part + " " + part,
                  "'a' of database 0. The collection has 907 bytes"),
              List.of(
                  "MULTI; RPUSH a " + part + "; GET z; EXEC",
                  "'a' of database 0. A command was refused"),
              List.of("EVAL while(1)do\tend 1 c", "'c' of database 0. A command was refused"),
              List.of("SET b " + part.repeat(3), "'b' of database 0. A command was refused"))) {
        await(
            () -> {
              client.ask(each.getFirst());
              return log.lines.toString().contains(each.getLast());
            });
      }
    }
  }
}
