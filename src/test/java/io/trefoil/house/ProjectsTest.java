package io.trefoil.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.fasterxml.jackson.databind.cfg.PackageVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Client, test kit and example have poms without a parent. They agree with the top pom and with
/// the documents.
class ProjectsTest {
  private static final String EXAMPLE = "examples/tickets/";

  @Test
  void theJavaOfTheReadmeIsFromTheExample() throws IOException {
    List<String> example =
        code(
            read(EXAMPLE + "src/main/java/org/acme/tickets/TicketResource.java")
                + read(EXAMPLE + "src/test/java/org/acme/tickets/TicketResourceTest.java"));
    String shown = find("README.md", "(?s)```java\n(.*?)```");
    for (String passage : shown.split("\n\n")) {
      assertNotEquals(-1, Collections.indexOfSubList(example, code(passage)), passage);
    }
  }

  @Test
  void allHaveOneVersion() throws IOException {
    String first = "<version>(.*?)<";
    String version = find("pom.xml", first);
    for (String file : List.of("client/pom.xml", "testkit/pom.xml", "docs/guides/testing.md")) {
      assertEquals(version, find(file, first), file);
    }
    assertEquals(version, find(EXAMPLE + "pom.xml", "<trefoil.version>(.*?)<"));
  }

  @Test
  void allUseTheSameQuarkusAndJackson() throws IOException {
    String quarkus = "<quarkus.platform.version>(.*?)<";
    assertEquals(find("pom.xml", quarkus), find("testkit/pom.xml", quarkus));
    assertEquals(find("pom.xml", quarkus), find(EXAMPLE + "pom.xml", quarkus));
    assertEquals(
        PackageVersion.VERSION.toString(),
        find("client/pom.xml", "(?s)jackson-databind.*?<version>(.*?)<"));
  }

  /// The lines without comments and indentation.
  private static List<String> code(String text) {
    return text.lines()
        .map(line -> line.replaceFirst("// .*", "").strip())
        .filter(line -> !line.isEmpty())
        .toList();
  }

  private static String find(String file, String pattern) throws IOException {
    return Pattern.compile(pattern)
        .matcher(read(file))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private static String read(String file) throws IOException {
    return Files.readString(Path.of(file));
  }
}
