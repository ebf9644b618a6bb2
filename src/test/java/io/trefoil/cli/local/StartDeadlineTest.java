package io.trefoil.cli.local;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartDeadlineTest {
  @Test
  void onlyNewMessagesAreProgress(@TempDir Path folder) throws IOException {
    LocalNode node = FakeClusters.plan(1, folder, "unready").nodes().getFirst();
    List<ChildProcess> waiting = List.of(ChildProcess.start(node, List.of("true"), List.of()));
    var nanos = new AtomicLong();
    var deadline = new StartDeadline(Duration.ofNanos(10), _ -> true, nanos::get);

    for (String line : List.of("opens its store", "timers were 1200 ms late", "waits for a map")) {
      nanos.addAndGet(11);
      Files.writeString(node.log(), line);
      assertFalse(deadline.isOver(waiting));
    }
    nanos.addAndGet(11);
    Files.writeString(node.log(), "timers were 13000 ms late");
    assertTrue(deadline.isOver(waiting));
  }
}
