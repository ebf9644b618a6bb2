package io.trefoil.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A modular program needs only {@code requires io.trefoil.client}. */
@Timeout(300)
class ModulePathTest {
  private static final String MODULE =
      """
      module app {
        requires io.trefoil.client;
        opens app to com.fasterxml.jackson.databind;
      }
      """;
  private static final String PROGRAM =
      """
      package app;

      public record Order(int items) {
        public static void main(String[] nodes) {
          try (var store = io.trefoil.client.Trefoil.connect(nodes)) {
            System.out.print(store.get("order", Order.class).orElseThrow());
          }
        }
      }
      """;

  @TempDir private Path folder;

  @Test
  void aModularProgramReadsATypedValue() throws Exception {
    String modules = compile() + File.pathSeparator + libraries();
    String java = System.getProperty("java.home") + "/bin/java";
    try (StandIn node = new StandIn(StandIn.Reply.done("{\"items\":3}").with("ETag", "\"1\""))) {
      Process program =
          new ProcessBuilder(java, "-p", modules, "-m", "app/app.Order", node.toString())
              .redirectErrorStream(true)
              .start();
      String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(output.endsWith("Order[items=3]"), output);
      assertEquals(0, program.waitFor());
    }
  }

  private String compile() throws IOException {
    String module = Files.writeString(folder.resolve("module-info.java"), MODULE).toString();
    String program = Files.writeString(folder.resolve("Order.java"), PROGRAM).toString();
    String classes = folder.resolve("classes").toString();
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    assertEquals(
        0, javac.run(System.out, System.err, "-p", libraries(), "-d", classes, module, program));
    return classes;
  }

  private static String libraries() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(
            part ->
                Path.of(part).getFileName().toString().matches("classes|jackson-.*|httpcore5-.*"))
        .collect(Collectors.joining(File.pathSeparator));
  }
}
