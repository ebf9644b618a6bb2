package io.trefoil.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.runtime.LaunchMode;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MainTest {

  private static final int SURVIVED = 42;

  /// Calls the program as `quarkus:dev` does.
  static final class DevMode {

    public static void main(String... arguments) {
      LaunchMode.set(LaunchMode.DEVELOPMENT);
      Main.main("serve", "--help");
      System.exit(SURVIVED);
    }
  }

  @Test
  void inDevModeTheProcessOutlivesItsCommand() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process process =
        new ProcessBuilder(
                java, "-cp", System.getProperty("java.class.path"), DevMode.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.DISCARD)
            .start();
    assertEquals(SURVIVED, process.waitFor());
  }
}
