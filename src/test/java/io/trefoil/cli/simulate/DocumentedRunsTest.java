package io.trefoil.cli.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.TestConsole;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// For each rule of the protocols the documents name a run that breaks without it. It must break.
class DocumentedRunsTest {

  private static final Path DOCUMENTS = Path.of("docs/internals");

  /// A table row that begins with a rule and has a run in it.
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `([A-Z_]+)` \\|.*?`(simulate --seed [^`]+)`");

  private static final Pattern COMMAND =
      Pattern.compile("`./trefoil (simulate [^`]+ --without .+?)`");

  static List<String> runs() throws IOException {
    try (Stream<Path> pages = Files.list(DOCUMENTS.resolve("protocols"))) {
      Stream<String> rows =
          pages
              .sorted()
              .flatMap(page -> ROW.matcher(read(page)).results())
              .map(row -> row.group(2) + " --without " + row.group(1));
      Stream<String> commands =
          COMMAND.matcher(read(DOCUMENTS.resolve("TOUR.md"))).results().map(run -> run.group(1));
      return Stream.concat(rows, commands).toList();
    }
  }

  private static String read(Path page) {
    try {
      return Files.readString(page);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void itBreaksWithoutTheRule(String run) {
    TestConsole captured = new TestConsole();
    String others = run.replaceFirst("--seed \\d+", "--seeds 0..999");
    assertEquals(
        1,
        captured.run(run.split(" ")),
        () -> "It no longer breaks. Write the first run into the document that does: " + others);
    String command = "trefoil " + run.substring(0, run.indexOf(" --", run.indexOf("--seed") + 6));
    assertTrue(captured.out().contains(command), "it says how to repeat it: " + captured.out());
  }

  /// Otherwise the run would show another fault, and not what the rule is needed for.
  @ParameterizedTest
  @MethodSource("runs")
  void itIsCleanWithTheRule(String run) {
    TestConsole captured = new TestConsole();
    assertEquals(0, captured.run(run.replaceAll(" --without \\w+", "").split(" ")), captured::out);
  }
}
