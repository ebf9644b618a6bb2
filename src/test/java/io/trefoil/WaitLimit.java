package io.trefoil;

import io.quarkus.test.junit.callback.QuarkusTestBeforeClassCallback;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/// How long a test waits for what must happen. A test ends as soon as it has happened, so the limit
/// costs nothing: only a defect reaches it, however busy the machine is. Waits of Awaitility that
/// name no limit have this one, too.
public final class WaitLimit implements LauncherSessionListener, QuarkusTestBeforeClassCallback {

  /// Long enough for a machine that runs several builds at once.
  public static final Duration LONGEST = Duration.ofMinutes(5);

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    Awaitility.setDefaultTimeout(LONGEST);
  }

  /// Quarkus loads Awaitility again for its tests, with the usual limit of 10 s.
  @Override
  public void beforeClass(Class<?> testClass) {
    Awaitility.setDefaultTimeout(LONGEST);
  }
}
