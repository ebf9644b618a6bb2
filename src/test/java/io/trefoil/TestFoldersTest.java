package io.trefoil;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class TestFoldersTest {

  static class Skipped {
    @TempDir static Path folder;

    @Test
    void isSkipped() throws IOException {
      Files.createFile(Files.createDirectory(folder.resolve("data")).resolve("file"));
      Assumptions.abort();
    }
  }

  static class Failing {
    @TempDir static Path folder;

    @Test
    void fails() {
      Assertions.fail("on purpose");
    }
  }

  @Test
  void theFolderOfASkippedTestIsRemoved() {
    run(Skipped.class);
    assertFalse(Files.exists(Skipped.folder));
  }

  @Test
  void theFolderOfAFailedTestStays() throws IOException {
    run(Failing.class);
    assertTrue(Files.deleteIfExists(Failing.folder));
  }

  /// Runs a class with the settings that `pom.xml` gives to integration tests.
  private static void run(Class<?> tests) {
    var config =
        LauncherConfig.builder()
            .enableLauncherSessionListenerAutoRegistration(false)
            .enableLauncherDiscoveryListenerAutoRegistration(false)
            .enableTestExecutionListenerAutoRegistration(false)
            .addTestExecutionListeners(new TestFolders());
    LauncherFactory.create(config.build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(tests))
                .configurationParameter(TempDir.DEFAULT_CLEANUP_MODE_PROPERTY_NAME, "on_success")
                .configurationParameter(
                    TempDir.DEFAULT_FACTORY_PROPERTY_NAME, TestFolders.class.getName())
                .build());
  }
}
