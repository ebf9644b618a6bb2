package io.trefoil.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The libraries and the example do not inherit from the top pom. They agree with it and with the
/// documents.
class ProjectsTest {
  private static final String EXAMPLE = "examples/shop/";
  private static final String CACHES = "examples/caches/pom.xml";

  @Test
  void theJavaOfTheReadmeIsFromTheExample() throws IOException {
    List<String> example =
        code(
            read(EXAMPLE + "src/main/java/org/acme/shop/Shop.java")
                + read(EXAMPLE + "src/main/java/org/acme/shop/Shipping.java")
                + read(EXAMPLE + "src/test/java/org/acme/shop/ShopTest.java"));
    List<String> passages =
        Pattern.compile("(?s)```java\n(.*?)```")
            .matcher(read("README.md"))
            .results()
            .flatMap(block -> Stream.of(block.group(1).split("\n\n")))
            .toList();
    assertNotEquals(List.of(), passages);
    for (String passage : passages) {
      assertNotEquals(-1, Collections.indexOfSubList(example, code(passage)), passage);
    }
  }

  @Test
  void allHaveOneVersion() throws IOException {
    String first = "<version>(.*?)<";
    String version = find("pom.xml", first);
    for (String file :
        List.of(
            "libraries/pom.xml",
            "docs/guides/java.md",
            "docs/guides/quarkus.md",
            "docs/guides/testing.md")) {
      assertEquals(version, find(file, first), file);
    }
    assertEquals(version, find(EXAMPLE + "pom.xml", "<trefoil.version>(.*?)<"));
    assertEquals(version, find(CACHES, "<trefoil.version>(.*?)<"));
  }

  @Test
  void theLibrariesAndTheShopUseTheServersQuarkus() throws IOException {
    String quarkus = "<quarkus.platform.version>(.*?)<";
    assertEquals(find("pom.xml", quarkus), find("libraries/pom.xml", quarkus));
    assertEquals(find("pom.xml", quarkus), find(EXAMPLE + "pom.xml", quarkus));
  }

  /// The server compiles the client's sources with its own dependencies.
  @Test
  void theClientUsesTheServersHttpCore() throws IOException {
    assertEquals(
        find("pom.xml", "<httpcore.version>(.*?)<"),
        find("client/pom.xml", "httpcore5</artifactId>\\s*<version>(.*?)<"));
  }

  @Test
  void theClientUsesTheServersJackson() throws IOException {
    String jackson = "<jackson.version>(.*?)<";
    assertEquals(find("pom.xml", jackson), find("libraries/pom.xml", jackson));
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
