package io.trefoil.nativeimage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Libraries find our extensions by files in `META-INF/services`. A native executable contains only
/// those that it is told about.
class ServicesTest {

  private static final Path FOLDER = Path.of("src/main/resources/META-INF/services");

  /// Quarkus reads them when it builds.
  private static final String OF_QUARKUS = "io.smallrye.config.";

  @Test
  void everyServiceIsInTheExecutable() throws IOException {
    List<String> resources =
        Metadata.entries("resources").stream().map(entry -> entry.path("glob").asText()).toList();
    try (Stream<Path> files = Files.list(FOLDER)) {
      for (Path file : files.filter(each -> !isOfQuarkus(each)).toList()) {
        assertTrue(resources.contains("META-INF/services/" + file.getFileName()), file.toString());
        for (String type : Files.readAllLines(file)) {
          assertEquals(1, constructors(type), type);
        }
      }
    }
  }

  private static boolean isOfQuarkus(Path file) {
    return file.getFileName().toString().startsWith(OF_QUARKUS);
  }

  private static long constructors(String type) throws IOException {
    return Metadata.entries("reflection").stream()
        .filter(entry -> entry.path("type").asText().equals(type))
        .flatMap(entry -> entry.path("methods").valueStream())
        .filter(method -> method.path("name").asText().equals("<init>"))
        .map(method -> method.path("parameterTypes"))
        .filter(JsonNode::isEmpty)
        .count();
  }
}
