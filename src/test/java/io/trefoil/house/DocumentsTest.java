package io.trefoil.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What the documents say of files and folders is true.
class DocumentsTest {

  private static final Path SOURCES = Path.of("src/main/java/io/trefoil");

  /// A line of the tree in ARCHITECTURE.md: its indentation, and the name of a folder.
  private static final Pattern FOLDER = Pattern.compile("^( {2,4})([a-z]+)/ .*");

  private static final Path DECISIONS = Path.of("docs/internals/decisions");

  /// A link that stays in these sources: its file and its anchor. Each may be empty.
  private static final Pattern LINK = Pattern.compile("\\]\\((?!https?://)([^)#]*)#?([^)]*)\\)");

  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^ *```.*?^ *```$");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

  /// A row in the index of decisions: the page and its title, before a valid status.
  private static final Pattern DECISION =
      Pattern.compile(
          "(?m)^\\| \\[(\\d{4})\\]\\((.+?)\\) \\| (.+) \\| "
              + "(accepted|(amended|replaced) by \\[.+\\)) \\|$");

  /// A document that a comment or a message names.
  private static final Pattern MENTION = Pattern.compile("(?<![\\w/])docs/[\\w/-]+\\.md");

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
  void everyLinkLeadsToAFileAndItsHeading() {
    List<String> broken =
        Stream.of(
                "README.md",
                "SECURITY.md",
                "CHANGELOG.md",
                "CONTRIBUTING.md",
                "docs",
                "helm",
                "examples")
            .flatMap(DocumentsTest::pages)
            .flatMap(
                page ->
                    links(page)
                        .filter(link -> !isSound(page, link))
                        .map(link -> page + ": " + link.group()))
            .toList();
    assertEquals(List.of(), broken);
  }

  @Test
  void theManualsIndexHasEveryPage() {
    Path index = Path.of("docs/README.md");
    List<Path> listed = links(index).map(link -> target(index, link)).toList();
    List<Path> missing =
        pages("docs")
            .filter(page -> !page.equals(index) && !listed.contains(page))
            .filter(page -> !listed.contains(page.resolveSibling("README.md")))
            .toList();
    assertEquals(List.of(), missing);
  }

  @Test
  void everyDecisionIsInItsIndexWithTitleAndStatus() {
    Path index = DECISIONS.resolve("README.md");
    List<String> rows =
        DECISION
            .matcher(read(index))
            .results()
            .map(row -> row.group(2) + " # " + row.group(1) + ": " + row.group(3))
            .toList();
    List<String> missing =
        pages(DECISIONS.toString())
            .filter(page -> !page.equals(index))
            .map(page -> page.getFileName() + " " + read(page).lines().findFirst().orElseThrow())
            .filter(page -> !rows.contains(page))
            .toList();
    assertEquals(List.of(), missing, "rows that " + index + " needs");
  }

  @Test
  void everyDocumentThatTheCodeNamesExists() {
    List<String> missing =
        Stream.of("src", "helm", "bench")
            .flatMap(root -> files(root, "java|proto|properties|yaml|tpl|py"))
            .flatMap(
                file ->
                    MENTION
                        .matcher(read(file))
                        .results()
                        .filter(name -> Files.notExists(Path.of(name.group())))
                        .map(name -> file + ": " + name.group()))
            .toList();
    assertEquals(List.of(), missing);
  }

  private static Stream<MatchResult> links(Path page) {
    return LINK.matcher(prose(page)).results();
  }

  private static Path target(Path page, MatchResult link) {
    return link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
  }

  private static boolean isSound(Path page, MatchResult link) {
    Path target = target(page, link);
    String anchor = link.group(2);
    return Files.exists(target) && (anchor.isEmpty() || anchors(target).anyMatch(anchor::equals));
  }

  /// As GitHub makes them from headings.
  private static Stream<String> anchors(Path page) {
    return HEADING
        .matcher(prose(page))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("(?U)[^\\w -]", "").replace(' ', '-'));
  }

  private static String prose(Path page) {
    return EXAMPLE.matcher(read(page)).replaceAll("");
  }

  private static Stream<Path> pages(String root) {
    return files(root, "md");
  }

  private static Stream<Path> files(String root, String endings) {
    try {
      return Files.walk(Path.of(root))
          .filter(file -> file.toString().matches(".*\\.(" + endings + ")"));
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
