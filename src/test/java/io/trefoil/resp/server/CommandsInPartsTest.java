package io.trefoil.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trefoil.resp.RawResp;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A command in parts goes at its client's rate, and is not broken off by that limit.
@Tag("slow")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CommandsInPartsTest extends TestPort {

  /// A transaction on 1,000 keys puts the client five seconds ahead of its rate.
  @ParameterizedTest
  @ValueSource(strings = {"FLUSHDB", "KEYS *", "DBSIZE", "SCRIPT FLUSH"})
  void aCommandWaitsForAClientThatIsFarAhead(String command) throws IOException {
    RawResp client = start("limits.operations-per-second=200", "resp.flush-all=true");
    client.expect("SET a 1; EXISTS " + keys(1_000), "+OK; :0");
    String reply = client.ask(command);
    assertFalse(reply.startsWith("-"), reply);
  }

  @ParameterizedTest
  @ValueSource(strings = {"DEL", "UNLINK", "EXISTS", "MGET"})
  void aCommandOnManyKeysOutlastsRepeatedRefusals(String name) throws IOException {
    RawResp client = start("limits.operations-per-second=200", "resp.key-by-key-reads=true");
    client.expect("EXISTS " + keys(1_000), ":0");
    String reply = client.ask(name + " " + keys(1_001));
    assertFalse(reply.startsWith("-"), reply);
  }

  @Test
  void severalDeletionsOfOneClientAllEnd() throws IOException {
    start("limits.operations-per-second=200");
    List<RawResp> clients =
        List.of(connect(), connect(), connect(), connect(), connect(), connect());
    for (RawResp each : clients) {
      each.send(RawResp.encode("DEL " + keys(1_001)));
    }
    for (RawResp each : clients) {
      assertEquals(":0", each.read());
    }
  }

  @Test
  void theNextCommandIsRefusedAgain() throws IOException {
    start("limits.operations-per-second=4")
        .expect("DBSIZE; EXISTS " + keys(1_000) + "; GET a", ":0; *; -NOTDONE *");
  }

  private static String keys(int count) {
    return IntStream.range(0, count).mapToObj(i -> "k" + i).collect(Collectors.joining(" "));
  }
}
