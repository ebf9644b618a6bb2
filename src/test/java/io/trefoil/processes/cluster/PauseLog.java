package io.trefoil.processes.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.awaitility.Awaitility;

/// The pauses that one node has logged since this was made. On a busy machine a node can pause for
/// so long that the others rightly consider it dead.
public final class PauseLog {

  private static final String LINE = "The node did not run for";

  /// How long a line may need from the node to its file.
  private static final Duration WRITING = Duration.ofSeconds(10);

  /// The log of a node.
  public interface Log {
    String read() throws IOException;
  }

  private final Log log;
  private final int before;

  public PauseLog(Log log) {
    this.log = log;
    this.before = count();
  }

  /// Fails unless the node logs a pause. Call it when the node runs again.
  ///
  /// @param claim what only a pause can explain
  public void assertPaused(String claim) {
    Awaitility.await()
        .alias("a pause explains this: " + claim)
        .atMost(WRITING)
        .until(() -> count() > before);
  }

  private int count() {
    try {
      return log.read().split(LINE, -1).length;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
