package io.trefoil.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeCommandLineTest {

  @TempDir private Path folder;

  @Test
  void aNodeIsStartedWithItsSettings() {
    NodeCommandLine program = new NodeCommandLine(List.of("java", "-jar", "x.jar"), true);
    assertEquals(
        List.of("java", "-jar", "x.jar", "serve", "-Da.b=c d"),
        program.serve(Map.of("a.b", "c d")));
  }

  @Test
  void aCommandIsShownAsAShellTakesIt() {
    assertEquals(
        "java -Da=b 'x y' 'it'\\''s' ''",
        NodeCommandLine.shellText(List.of("java", "-Da=b", "x y", "it's", "")));
  }

  @Test
  void theJarIsWhatJavaWasStartedFrom() throws IOException {
    Path jar = Files.writeString(folder.resolve("run.jar"), "");
    Path link = Files.createSymbolicLink(folder.resolve("link.jar"), jar);
    assertEquals(jar.toRealPath(), NodeCommandLine.jar(jar.toString()));
    assertEquals(jar.toRealPath(), NodeCommandLine.jar(link.toString()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "target/classes", "a.jar:b.jar", "no-such.jar"})
  void whatIsNoJarCannotStartNodes(String classPath) {
    var refused = assertThrows(IllegalStateException.class, () -> NodeCommandLine.jar(classPath));
    assertTrue(refused.getMessage().contains("./mvnw package"), refused.getMessage());
  }
}
