package io.trefoil;

import io.quarkus.test.junit.callback.QuarkusTestBeforeClassCallback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/// How long a test waits for what must happen. A test ends as soon as it has happened, so the limit
/// costs nothing: only a defect reaches it, however busy the machine is. Waits of Awaitility that
/// name no limit have this one, too.
public final class WaitLimit implements LauncherSessionListener, QuarkusTestBeforeClassCallback {

  /// Long enough for a machine that runs several builds at once.
  public static final Duration MAX_WAIT = Duration.ofMinutes(5);

  /// The header for the deadline of a node. The usual 2 s are too few on a busy machine.
  public static final String HEADER = "Trefoil-Timeout";

  /// The longest deadline that a node allows.
  public static final String DEADLINE = "60s";

  /// The option that gives `put`, `get` and `delete` this deadline.
  public static final String OPTION = "--timeout=" + MAX_WAIT.toSeconds();

  /// The option that gives any command this deadline. It needs a file, which is put into a folder.
  public static String headerOption(Path folder) throws IOException {
    return "--header-file="
        + Files.writeString(folder.resolve("deadline"), HEADER + ": " + DEADLINE);
  }

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    Awaitility.setDefaultTimeout(MAX_WAIT);
  }

  /// Quarkus loads Awaitility again for its tests, with the usual limit of 10 s.
  @Override
  public void beforeClass(Class<?> testClass) {
    Awaitility.setDefaultTimeout(MAX_WAIT);
  }
}
