package io.trefoil.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The documents stay short. Their links, and the documents that the code names, exist.
class DocumentsTest {

  /// A link that stays in these sources: its file and its anchor. Each may be empty.
  private static final Pattern LINK = Pattern.compile("\\]\\((?!https?://)([^)#]*)#?([^)]*)\\)");

  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^ *```.*?^ *```$");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

  /// A document that a comment or a message names.
  private static final Pattern MENTION = Pattern.compile("(?<![\\w/])docs/[\\w/-]+\\.md");

  /// The word and a number of four digits, perhaps on the next line of a comment.
  private static final Pattern DECISION = Pattern.compile("(?i)\\bdecisions?[\\s/*#-]+\\d{4}\\b");

  /// As `wc -w` counts them.
  private static final Pattern WORD = Pattern.compile("\\S+");

  /// The names of files with code. A shell script may have no ending.
  private static final String CODE =
      "[^.]+|.*\\.(java|proto|properties|ya?ml|xml|tpl|txt|flags|py|sh|lua|js)";

  private static final Set<String> SKIPPED = Set.of("target", "node_modules", ".git");

  @Test
  void allDocumentsHaveAtMost70000Words() {
    long words = words(".");
    assertTrue(words <= 70_000, () -> words + " words; say each thing once");
  }

  @Test
  void theInternalsHaveAtMost25000Words() {
    long words = words("docs/internals");
    assertTrue(words <= 25_000, () -> words + " words; put details beside their code");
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
  void everyDocumentThatTheCodeNamesExists() {
    List<String> missing =
        code()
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

  /// There are no decision records. A comment gives its reason, or names the page that has it.
  @Test
  void noCodeCitesADecisionByItsNumber() {
    List<Path> citing = code().filter(file -> DECISION.matcher(read(file)).find()).toList();
    assertEquals(List.of(), citing);
  }

  private static long words(String root) {
    return pages(root).mapToLong(page -> WORD.matcher(read(page)).results().count()).sum();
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
    return files(Path.of(root), ".*\\.md");
  }

  private static Stream<Path> code() {
    return Stream.of(
            "src",
            "client",
            "testkit",
            "quarkus",
            "libraries",
            "examples",
            "helm",
            "bench",
            ".ci",
            ".mvn",
            ".github",
            "pom.xml",
            "mvnw",
            "trefoil")
        .flatMap(root -> files(Path.of(root), CODE));
  }

  /// The files at or below `path` whose names match. Skipped directories are not entered, because a
  /// running build changes them.
  private static Stream<Path> files(Path path, String names) {
    if (!Files.isDirectory(path)) {
      return Stream.of(path).filter(file -> file.getFileName().toString().matches(names));
    }
    try (Stream<Path> entries = Files.list(path)) {
      return entries
          .filter(entry -> !SKIPPED.contains(entry.getFileName().toString()))
          .flatMap(entry -> files(entry, names))
          .toList()
          .stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// A file without an ending may be binary, which [Files#readString] would refuse.
  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
