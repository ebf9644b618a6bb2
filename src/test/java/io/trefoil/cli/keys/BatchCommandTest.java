package io.trefoil.cli.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.cli.FakeStore;
import io.trefoil.cli.TestConsole;
import io.trefoil.client.http.Transport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class BatchCommandTest {

  private static final String WRITE = "{\"method\": \"PUT\", \"key\": \"%s\", \"value\": \"%s\"}\n";

  @Test
  void aLongLineHasARequestOfItsOwn() throws IOException {
    String lines =
        WRITE.formatted("a", "1")
            + WRITE.formatted("b", "x".repeat(Transport.MAX_BYTES))
            + WRITE.formatted("c", "3");
    TestConsole captured = new TestConsole(lines.getBytes(StandardCharsets.UTF_8));
    try (FakeStore store = new FakeStore()) {
      assertEquals(0, captured.run("batch", "-", "-e", store.endpoint()), captured.err());
      assertEquals("done a\ndone b\ndone c\n", captured.out());
      assertEquals(3, store.requests().size());
    }
  }

  @Test
  void aRequestWithoutAnAnswerGoesOnAtTheNextNodeEvenIfAKeyComesTwice() throws IOException {
    String read = "{\"method\": \"GET\", \"key\": \"a\"}\n";
    String lines = WRITE.formatted("a", "1") + read + WRITE.formatted("a", "2");
    TestConsole captured = new TestConsole(lines.getBytes(StandardCharsets.UTF_8));
    try (FakeStore store = new FakeStore()) {
      store.next(FakeStore.Reply.none());
      String both = store.endpoint() + "," + store.endpoint();
      assertEquals(0, captured.run("batch", "-", "-e", both), captured.out());
      assertEquals("done a\ndone a: 1\ndone a\n", captured.out());
    }
  }

  @Test
  void ofTwoValuesInALineNoneIsDropped() throws IOException {
    String line = "{\"method\":\"PUT\",\"key\":\"a\",\"value\":\"1\",\"value\":\"2\"}";
    TestConsole piped = new TestConsole(line.getBytes(StandardCharsets.UTF_8));
    try (FakeStore node = new FakeStore()) {
      assertEquals(1, piped.run("batch", "-", "-e", node.endpoint()));
    }
    assertEquals("none: The line has a field twice.\n", piped.out());
  }
}
