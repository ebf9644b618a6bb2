package io.trefoil.cli.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.FakeStore;
import io.trefoil.cli.FakeStore.Reply;
import io.trefoil.cli.TestConsole;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrefixDeletionTest {

  @Test
  void aFailureHalfwayTellsItsCauseAndWhatIsGone() throws IOException {
    String page = "{\"keys\":[{\"key\":\"a1\"},{\"key\":\"a2\"},{\"key\":\"a3\"}]}";
    String outcomes =
        "{\"outcomes\":[%s,%s,{\"status\":204,\"version\":\"v\"}]}"
            .formatted(
                Reply.problem(404, "not-found", "refused", "No value.").body(),
                Reply.problem(403, "forbidden", "none", "No right.").body());
    TestConsole captured = new TestConsole();
    try (FakeStore store = new FakeStore()) {
      store.next(new Reply(200, "application/json", page));
      store.next(new Reply(200, "application/json", outcomes));
      assertEquals(
          2, captured.run("delete", "--prefix", "a", "--timeout=300", "-e", store.endpoint()));
    }
    assertTrue(captured.err().contains("stopped after deleting 1 key: "), captured.err());
    assertTrue(captured.err().contains("No right."), captured.err());
  }

  @Test
  void keysThatAreRefusedForOverloadAreDeletedLater() throws IOException {
    List<String> keys = IntStream.range(0, 20).mapToObj(i -> "a" + i).toList();
    String page = "{\"keys\":[{\"key\":\"" + String.join("\"},{\"key\":\"", keys) + "\"}]}";
    TestConsole terminal = TestConsole.terminal();
    try (FakeStore store = new FakeStore()) {
      keys.forEach(key -> store.values().put("/v1/kv/" + key, new byte[1]));
      store.next(new Reply(200, "application/json", page));
      store.overload();
      assertEquals(
          0, terminal.run("delete", "--prefix=a", "--timeout=300", "-e", store.endpoint()));
      assertEquals(Map.of(), store.values());
      assertEquals(8, Collections.max(store.batchSizes()));
    }
    assertEquals("deleted 20 keys\n", terminal.out());
    assertTrue(terminal.err().contains(") overloaded"), terminal.err());
  }

  @Test
  void heldLocksStayAndAreCounted() throws IOException {
    String page =
        """
        {"keys":[{"key":"locks/held","expires":"2999-01-01T00:00:00Z"},{"key":"locks/data"}]}
        """;
    TestConsole captured = new TestConsole();
    try (FakeStore store = new FakeStore()) {
      store.next(new Reply(200, "application/json", page));
      assertEquals(
          0, captured.run("delete", "--all", "--dry-run", "--timeout=300", "-e", store.endpoint()));
    }
    assertEquals("locks/data\nwould delete 1 key\n", captured.out());
    assertTrue(captured.err().contains("kept 1 key of held locks"), captured.err());
  }

  @ParameterizedTest
  @CsvSource({"'y\n', 0", "' YES\r\n', 0", "'\n', 1", "'no\n', 1", "'', 1"})
  void aTerminalIsAskedWithTheNumberOfKeysThatWillGo(String answer, int kept) throws IOException {
    String page =
        """
        {"keys":[{"key":"locks/held","expires":"2999-01-01T00:00:00Z"},{"key":"locks/data"}]}
        """;
    TestConsole terminal = TestConsole.typing(answer);
    try (FakeStore store = new FakeStore()) {
      store.values().put("/v1/kv/locks/data", new byte[1]);
      for (String body : List.of("{\"count\":2,\"bytes\":2,\"next\":null}", page, page)) {
        store.next(new Reply(200, "application/json", body));
      }
      assertEquals(
          kept, terminal.run("delete", "--prefix=lo", "--timeout=300", "-e", store.endpoint()));
      assertEquals(kept, store.values().size());
    }
    assertTrue(terminal.err().startsWith("Delete 1 key under 'lo'? [y/N] "), terminal.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--yes", "--dry-run"})
  void anOptionSkipsTheQuestion(String option) throws IOException {
    TestConsole terminal = TestConsole.typing("no\n");
    try (FakeStore store = new FakeStore()) {
      store.values().put("/v1/kv/a", new byte[1]);
      store.next(new Reply(200, "application/json", "{\"keys\":[{\"key\":\"a\"}]}"));
      assertEquals(
          0, terminal.run("delete", "--all", option, "--timeout=300", "-e", store.endpoint()));
    }
    assertTrue(terminal.out().endsWith(" 1 key\n"), terminal.out());
  }

  @Test
  void aMissingTokenNamesItsOption() throws IOException {
    TestConsole captured = new TestConsole();
    try (FakeStore store = new FakeStore()) {
      store.next(Reply.problem(401, "unauthenticated", "none", "No token."));
      assertEquals(2, captured.run("delete", "--all", "--timeout=300", "-e", store.endpoint()));
    }
    assertTrue(captured.err().contains("--token-file"), captured.err());
  }
}
