package io.trefoil.cli.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.FakeStore;
import io.trefoil.cli.FakeStore.Reply;
import io.trefoil.cli.TestConsole;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchCommandTest {

  private static final int ENDPOINTS = 20;

  @Test
  void anOutageIsToldOnceAndOutlasted() throws IOException {
    TestConsole captured = new TestConsole();
    try (FakeStore store = new FakeStore()) {
      for (int i = 0; i < 3 * ENDPOINTS; i++) {
        store.next(Reply.problem(503, "not-ready", "none", "Not yet."));
      }
      store.next(Reply.problem(403, "forbidden", "refused", "Not for you."));
      String endpoints = String.join(",", Collections.nCopies(ENDPOINTS, store.endpoint()));
      assertEquals(1, captured.run("watch", "-e", endpoints), captured.err());
      List<String> told = captured.err().lines().toList();
      assertEquals(2, told.size(), captured.err());
      assertTrue(
          told.getFirst().contains("no node is available, trying on: Not yet."), captured.err());
    }
  }
}
