package io.trefoil;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Creates the temporary folders of integration tests, and removes those of skipped tests.
///
/// The folder of a failed test must stay, because it has the logs of the nodes. JUnit's cleanup
/// mode `on_success` does that, but it also keeps the folder of a test that an assumption has
/// skipped. Such a folder can hold a whole container image.
public final class TestFolders implements TempDirFactory, TestExecutionListener {

  /// For each folder, the unique id of the test or class that it was created for. This is static
  /// because JUnit makes one instance as the factory and another as the listener.
  private static final Map<Path, String> OWNERS = new ConcurrentHashMap<>();

  /// The unique ids of failed tests. Each begins with the id of its class.
  private final Set<String> failed = ConcurrentHashMap.newKeySet();

  @Override
  public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext owner)
      throws IOException {
    Path folder = Files.createTempDirectory("junit-");
    OWNERS.put(folder, owner.getUniqueId());
    return folder;
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    String id = test.getUniqueId();
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      failed.add(id);
    }
    boolean hasFailed = failed.stream().anyMatch(each -> each.startsWith(id));
    for (Path folder : Set.copyOf(OWNERS.keySet())) {
      if (OWNERS.remove(folder, id) && !hasFailed) {
        delete(folder);
      }
    }
  }

  private static void delete(Path path) {
    try {
      if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        // An unpacked image has read-only directories.
        path.toFile().setWritable(true);
        try (var entries = Files.list(path)) {
          entries.forEach(TestFolders::delete);
        }
      }
      Files.deleteIfExists(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
