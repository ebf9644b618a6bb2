package io.trefoil.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What the documents say of files and folders is true.
class DocumentsTest {

  private static final Path SOURCES = Path.of("src/main/java/io/trefoil");

  /// A line of the tree in ARCHITECTURE.md: its indentation, and the name of a folder.
  private static final Pattern FOLDER = Pattern.compile("^( {2,4})([a-z]+)/ .*");

  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]+)(#[^)]*)?\\)");

  @Test
  void theTreeHasEveryPackage() throws IOException {
    List<Path> told = new ArrayList<>();
    Path parent = SOURCES;
    for (String line : Files.readAllLines(Path.of("docs/internals/ARCHITECTURE.md"))) {
      Matcher folder = FOLDER.matcher(line);
      if (folder.matches()) {
        boolean isTop = folder.group(1).length() == 2;
        parent = isTop ? SOURCES.resolve(folder.group(2)) : parent;
        told.add(isTop ? parent : parent.resolve(folder.group(2)));
      }
    }
    try (Stream<Path> all = Files.walk(SOURCES, 2)) {
      List<Path> there =
          all.filter(Files::isDirectory).filter(it -> !it.equals(SOURCES)).sorted().toList();
      assertEquals(there, told.stream().sorted().toList());
    }
  }

  @Test
  void everyLinkLeadsToAFile() throws IOException {
    try (Stream<Path> all =
        Stream.of("README.md", "SECURITY.md", "docs", "helm").flatMap(DocumentsTest::pages)) {
      List<String> broken =
          all.flatMap(
                  page ->
                      LINK.matcher(read(page))
                          .results()
                          .map(link -> link.group(1))
                          .filter(target -> !Files.exists(page.resolveSibling(target).normalize()))
                          .map(target -> page + ": " + target))
              .toList();
      assertEquals(List.of(), broken);
    }
  }

  private static Stream<Path> pages(String root) {
    try {
      return Files.walk(Path.of(root)).filter(file -> file.toString().endsWith(".md"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String read(Path page) {
    try {
      return Files.readString(page);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
