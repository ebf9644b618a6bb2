package io.trefoil.cli.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.FakeStore;
import io.trefoil.cli.FakeStore.Reply;
import io.trefoil.cli.TestConsole;
import io.trefoil.client.http.KeyPath;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OtherVersion;
import io.trefoil.core.model.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecoveryCommandsTest {

  private static final Version VERSION =
      new Version(new Ballot(2, HybridTimestamp.ofMillis(1_000), new NodeId(3), 4));
  private static final Key KEY = new Key("orders/17");
  private static final Key PLACE = new OtherVersion(KEY, VERSION).place();

  private final TestConsole captured = new TestConsole();
  private FakeStore store;

  @BeforeEach
  void start() throws IOException {
    store = new FakeStore();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  @Test
  void listNamesKeyVersionAndTime() {
    String page = "{\"keys\":[{\"key\":\"%s\",\"etag\":\"x\"}]}".formatted(PLACE);
    store.next(new Reply(200, "application/json", page));
    assertEquals(0, run("list", "orders/"));
    assertEquals("orders/17\t" + VERSION + "\t1970-01-01T00:00:01Z\n", captured.out());
    assertTrue(store.requests().getFirst().contains("other-versions%2Forders%2F"));

    store.next(new Reply(200, "application/json", page));
    assertEquals(0, run("list", "--json"));
    String json =
        "{\"key\":\"orders/17\",\"version\":\"%s\",\"written\":\"1970-01-01T00:00:01Z\"}\n";
    assertTrue(captured.out().endsWith(json.formatted(VERSION)), captured.out());
  }

  @Test
  void exportPrintsTheValueAndDiscardDeletesIt() {
    store.values().put(KeyPath.of("/v1/kv", PLACE.text()), "lost".getBytes(StandardCharsets.UTF_8));
    assertEquals(0, run("export", KEY.text(), VERSION.tag()));
    assertEquals("lost", captured.out());
    assertEquals(0, run("discard", KEY.text(), VERSION.tag()));
    assertTrue(store.values().isEmpty());
  }

  @Test
  void aWrongVersionIsExplained() {
    assertEquals(2, run("export", KEY.text(), "7"));
    assertTrue(captured.err().contains("'7' is not an entity tag"), captured.err());
  }

  private int run(String command, String... arguments) {
    String[] all = new String[arguments.length + 4];
    all[0] = "recovery";
    all[1] = command;
    System.arraycopy(arguments, 0, all, 2, arguments.length);
    all[all.length - 2] = "-e";
    all[all.length - 1] = store.endpoint();
    return captured.run(all);
  }
}
