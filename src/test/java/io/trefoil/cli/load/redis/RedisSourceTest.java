package io.trefoil.cli.load.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.FakeStore;
import io.trefoil.cli.TestConsole;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `trefoil load` from a server with one key, which says of itself what a test gives it.
class RedisSourceTest {

  private final TestConsole console = new TestConsole();
  @AutoClose private final FakeStore store = new FakeStore();

  @AutoClose
  private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

  RedisSourceTest() throws IOException {}

  @ParameterizedTest
  @CsvSource({
    "role:slave, role:slave, is a replica",
    "role:master, master_link_status:down, no connection to its master",
    "async_loading:1, async_loading:0, still loading",
    "evicted_keys:0, evicted_keys:3, has evicted keys",
    "rdb_changes_since_last_save:1, rdb_changes_since_last_save:2, changed while it was read",
    "rdb_last_save_time:1, rdb_last_save_time:2, changed while it was read"
  })
  void aDoubtStopsTheLoadBeforeItsFirstWriteUnlessItIsAccepted(
      String before, String after, String doubt) {
    assertEquals(2, load(before, after), console::out);
    assertTrue(console.err().contains(doubt) && console.err().contains("--lossy"), console::err);
    assertEquals(Set.of(), store.values().keySet());

    assertEquals(0, load(before, after, "--lossy"), console::err);
    assertTrue(console.err().contains(doubt), console::err);
    assertEquals(Set.of("/v1/kv/k"), store.values().keySet());
  }

  @Test
  void oneShardOfAClusterIsNoDoubt() {
    assertEquals(0, load("cluster_enabled:1", "cluster_enabled:1"), console::err);
    assertTrue(console.err().contains("load each of its masters"), console::err);
  }

  @ParameterizedTest
  @CsvSource({"redis_mode", "server_mode"})
  void aSentinelIsToldWithItsMaster(String field) {
    String info = field + ":sentinel\r\nmaster0:name=a,status=ok,address=old:6379,slaves=1";
    assertEquals(2, load(info, info, "--lossy"));
    assertTrue(console.err().contains("is a Sentinel; load its master: old:6379"), console::err);
  }

  @ParameterizedTest
  @CsvSource({
    "mover@host, secret, mover secret",
    "mover:@host, secret, mover secret",
    "mover:own@host, secret, mover own",
    ":own@host, secret, own",
    "host, secret, secret",
    "own@host, , own"
  })
  void theVariableIsThePasswordOfAnAddressWithoutOne(String address, String variable, String words)
      throws IOException {
    assertEquals(
        List.of(words.split(" ")),
        RedisAddress.parse("redis://" + address, Optional.ofNullable(variable)).credentials());
  }

  /// @param before what INFO says before the key is read
  private int load(String before, String after, String... options) {
    Thread.ofVirtual().start(() -> serve(before, after));
    String address = "redis://localhost:" + server.getLocalPort();
    List<String> arguments = new ArrayList<>(List.of("load", address, "-e", store.endpoint()));
    arguments.addAll(List.of(options));
    return console.run(arguments.toArray(String[]::new));
  }

  private void serve(String before, String after) {
    try (Socket client = server.accept()) {
      var in =
          new BufferedReader(
              new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
      String info = before;
      for (String word = in.readLine(); word != null; word = in.readLine()) {
        info = word.equals("GET") ? after : info;
        client.getOutputStream().write(reply(word, info).getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException _) {
      // The command reports a lost connection.
    }
  }

  /// Nothing for the lines of a request other than the command's name.
  private static String reply(String word, String info) {
    String text = info + "\r\ndb0:keys=1\r\n";
    return switch (word) {
      case "INFO" -> "$" + text.length() + "\r\n" + text + "\r\n";
      case "SCAN" -> "*2\r\n+0\r\n+k\r\n";
      case "TYPE" -> "+string\r\n";
      case "PTTL" -> ":-1\r\n";
      case "SELECT", "STRLEN", "GET" -> ":1\r\n";
      default -> "";
    };
  }
}
