package io.trefoil.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** What client and kit put on a user's class path. */
class ClassPathTest {
  private static final Pattern ONLY_FOR_THESE_TESTS =
      Pattern.compile(
          "(test-classes|junit-|opentest4j-|apiguardian-|jspecify-|awaitility-|hamcrest-).*");
  private static final Pattern ALLOWED =
      Pattern.compile(
          "(io/trefoil/(client|testkit)|com/fasterxml/jackson|org/apache/hc/core5|META-INF)/.*|module-info.class");
  private static final Pattern SETTINGS =
      Pattern.compile(
          ".*((application|microprofile-config)\\.properties|beans\\.xml|jandex\\.idx)");

  private final List<Path> brought =
      Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
          .map(Path::of)
          .filter(part -> !ONLY_FOR_THESE_TESTS.matcher(part.getFileName().toString()).matches())
          .toList();

  @Test
  void thereAreFewerThanTenJars() {
    assertTrue(brought.size() < 10, brought.toString());
  }

  @Test
  void thereAreNoClassesOrSettingsOfTheServer() throws IOException {
    List<String> names = new ArrayList<>();
    for (Path part : brought) {
      names.addAll(files(part));
    }
    assertTrue(names.contains("io/trefoil/client/Trefoil.class"));
    assertTrue(names.contains("io/trefoil/testkit/TrefoilCluster.class"));
    assertEquals(
        List.of(),
        names.stream()
            .filter(ALLOWED.asMatchPredicate().negate().or(SETTINGS.asMatchPredicate()))
            .toList());
  }

  private static List<String> files(Path part) throws IOException {
    if (Files.isDirectory(part)) {
      try (Stream<Path> all = Files.walk(part)) {
        return all.filter(Files::isRegularFile)
            .map(file -> part.relativize(file).toString())
            .toList();
      }
    }
    try (ZipFile jar = new ZipFile(part.toFile())) {
      return jar.stream().filter(entry -> !entry.isDirectory()).map(ZipEntry::getName).toList();
    }
  }
}
