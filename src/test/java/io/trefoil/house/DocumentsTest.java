package io.trefoil.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Links in the documents, and the documents that the code names, exist.
class DocumentsTest {

  /// A link that stays in these sources: its file and its anchor. Each may be empty.
  private static final Pattern LINK = Pattern.compile("\\]\\((?!https?://)([^)#]*)#?([^)]*)\\)");

  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^ *```.*?^ *```$");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

  /// A document that a comment or a message names.
  private static final Pattern MENTION = Pattern.compile("(?<![\\w/])docs/[\\w/-]+\\.md");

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
    try (Stream<Path> all = Files.walk(Path.of(root))) {
      return all
          .filter(file -> file.toString().matches(".*\\.(" + endings + ")"))
          .toList()
          .stream();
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
