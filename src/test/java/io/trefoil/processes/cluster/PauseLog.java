package io.trefoil.processes.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/// The pauses that one node has logged since this was made. On a busy machine a node can pause for
/// so long that the others rightly consider it dead.
public final class PauseLog {

  private static final Pattern LINE = Pattern.compile("timers were ([0-9]+) ms late");

  /// A node logs only longer pauses. A shorter one does not get it declared dead.
  public static final Duration MIN_PAUSE = Duration.ofSeconds(1);

  /// How long a line may need from the node to its file.
  private static final Duration WRITING = Duration.ofSeconds(10);

  /// The log of a node.
  public interface Log {
    String read() throws IOException;
  }

  private final Log log;
  private final long beforeMillis;

  public PauseLog(Log log) {
    this.log = log;
    this.beforeMillis = millis();
  }

  /// Fails unless the node logs pauses of this length in all. Call it when the node runs again.
  ///
  /// @param claim what only a pause can explain
  public void assertPaused(Duration least, String claim) {
    Awaitility.await()
        .alias("a pause explains this: " + claim)
        .atMost(WRITING)
        .until(() -> millis() - beforeMillis >= least.toMillis());
  }

  private long millis() {
    try {
      return LINE.matcher(log.read())
          .results()
          .mapToLong(line -> Long.parseLong(line.group(1)))
          .sum();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
