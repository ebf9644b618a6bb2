package io.trefoil.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.memory.Allowance;
import io.trefoil.resp.RawResp;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Commands that take much more memory than their client has sent.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CommandMemoryTest extends TestPort {
  private static final String LONG_SCRIPT = "return'" + "x".repeat(60_000) + "'";

  @Test
  void aFailedMgetWithdrawsItsOpenPartsAndCountsItsValuesUntilTheyHaveEnded() throws IOException {
    RawResp client = start();
    var mget = new StringBuilder("MGET slow");
    for (int i = 0; i < 9; i++) {
      client.expect("SET large" + i + " " + LARGE, "+OK");
      mget.append(" large").append(i);
    }
    for (int i = 0; i < 1_000; i++) {
      mget.append(" absent").append(i);
    }

    client.send(RawResp.encode(mget.toString()));
    await(() -> node.slowSource != null && node.slowSource.hasLeft());

    assertTrue(services.memory().answers().used() >= 7 * MIB);
    node.gate.complete(null);
    assertTrue(client.read().endsWith("A reply has at most 8 MiB"));
  }

  @Test
  void theScriptOfAnEvalshaCountsWhileItWaits() throws IOException {
    RawResp client = start();
    String sha = client.ask("SCRIPT LOAD " + LONG_SCRIPT);

    client.send(RawResp.encode("EVALSHA " + sha + " 1 slow"));
    node.reached.join();
    long held = services.memory().requests().used();
    node.gate.complete(null);

    assertTrue(held >= LONG_SCRIPT.length(), held + " bytes");
    assertEquals(60_000, client.read().length());
  }

  @Test
  @Tag("slow")
  void theCacheOfScriptsIsLimited() throws IOException {
    RawResp client = start();
    Allowance cache = services.memory().scripts();
    long room = cache.room();
    for (int i = 0; i < 250; i++) {
      client.expect("SCRIPT EXISTS " + client.ask("SCRIPT LOAD " + LONG_SCRIPT + "--" + i), "[:1]");
    }

    assertTrue(cache.used() > room / 2 && cache.used() <= room, cache.used() + " bytes");
    client.expect("SCRIPT FLUSH", "+OK");
    assertEquals(0, cache.used());
  }

  /// Each SCRIPT EXISTS reads the script again, so each EVALSHA has a copy of its own.
  @Test
  void aTransactionStopsCollectingScriptsWhenItIsTooLarge() throws IOException {
    RawResp client = start();
    String sha = client.ask("SCRIPT LOAD " + LONG_SCRIPT);
    String pair = "SCRIPT EXISTS " + sha + "; EVALSHA " + sha + " 0; ";

    client.expect(
        "MULTI; " + pair.repeat(100) + "EXEC", "*-ERR The commands and their arguments have more*");

    assertTrue(node.requests().size() < 50, () -> node.requests().size() + " operations");
  }
}
