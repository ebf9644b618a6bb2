package io.trefoil.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.resp.RawResp;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A read that is too large for a transaction is atomic, or fails.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LargeReadsTest extends TestPort {
  private static final String SETTING = "trefoil.resp.key-by-key-reads=true";

  @Test
  void keysThatDoNotChangeAreRead() throws IOException {
    RawResp client = filled(start());
    client.expect("HSET hash f 1; MGET absent hash k0" + keys("k", ""), ":1; [nil, nil, 1, *, 1]");
    client.expect("EXISTS absent hash k0" + keys("k", ""), ":1202");
  }

  @ParameterizedTest
  @CsvSource({"MGET, SET k0 2", "MGET, SET absent 1", "EXISTS, DEL k0", "TOUCH, SET absent 1"})
  void aChangeBetweenTwoKeysFailsTheCommand(String name, String change) throws IOException {
    String reply = readDuring(filled(start()), name, change);
    assertTrue(reply.startsWith("-ERR ") && reply.endsWith(SETTING), reply);
  }

  @Test
  void aCacheMayAllowThat() throws IOException {
    assertEquals(
        ":1200", readDuring(filled(start("resp.key-by-key-reads=true")), "EXISTS", "DEL k0"));
  }

  @Test
  void tooManyAbsentKeysCannotBeConfirmed() throws IOException {
    start().expect("EXISTS" + keys("absent", ""), "-ERR *have no value*" + SETTING);
  }

  private String readDuring(RawResp client, String name, String change) throws IOException {
    client.send(RawResp.encode(name + " absent" + keys("k", "") + " slow"));
    node.reached.join();
    connect().ask(change);
    node.gate.complete(null);
    return client.read();
  }

  private static RawResp filled(RawResp client) throws IOException {
    String pairs = keys("k", " 1");
    int half = pairs.indexOf(" k600 ");
    client.expect("MSET" + pairs.substring(0, half) + "; MSET" + pairs.substring(half), "+OK; +OK");
    return client;
  }

  private static String keys(String prefix, String suffix) {
    return IntStream.range(0, 1_200)
        .mapToObj(i -> " " + prefix + i + suffix)
        .collect(Collectors.joining());
  }
}
