package io.trefoil.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/// The commands that the documents name exist, with their options.
class DocumentedCommandsTest {

  /// A block of code, or code in a sentence.
  private static final Pattern CODE = Pattern.compile("(?s)```\\w*\n(.*?)```|`([^`]+)`");

  /// The arguments of a call, up to the end of the shell's command.
  private static final Pattern CALL =
      Pattern.compile(
          "(?m)(?:^|-- |\\./|\\$\\()trefoil"
              + " ([a-z](?:'[^']*'|\"[^\"]*\"|(?! 2>)[^|;&<>#)\n'\"])+)");

  private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|\\S+");

  @Test
  void everyCommandExistsWithItsOptions() throws IOException {
    CommandLine line = CommandRunner.of("", new TestConsole().console());
    List<String> calls = calls("docs");
    List<String> wrong = new ArrayList<>();
    for (String call : calls) {
      try {
        line.parseArgs(ArgumentOrder.of(List.of(words(call)), _ -> line).toArray(String[]::new));
      } catch (UnmatchedArgumentException e) {
        wrong.add("trefoil " + call + ": " + e.getMessage());
      } catch (ParameterException _) {
        // A sentence may leave arguments out, or write N for a number.
      }
    }
    assertEquals("", String.join("\n", wrong));
    assertTrue(calls.size() > 100, () -> "only " + calls.size() + " were found");
  }

  /// Three nodes refuse it, as docs/guides/runbooks/README.md says where it names the command.
  @Test
  void noRunbookOfAnAlertTakesAMemberOutThatIsNotLost() throws IOException {
    assertEquals(
        List.of("decommission NAME --watch"),
        calls("docs/guides/runbooks").stream()
            .filter(call -> call.startsWith("decommission ") && !call.contains(" --lost"))
            .toList());
  }

  @Test
  void noCommandThatGivesDataUpCanBePastedWithItsConfirmation() throws IOException {
    assertEquals(
        List.of(),
        calls("docs").stream()
            .filter(call -> call.matches("(council|decommission|restore) .*--yes.*"))
            .toList());
  }

  private static String[] words(String call) {
    return WORD.matcher(call)
        .results()
        .map(word -> word.group().replaceAll("^['\"]|['\"]$", ""))
        .toArray(String[]::new);
  }

  /// In docs/reference/metrics.md, `trefoil create` is the name of a span.
  private static List<String> calls(String folder) throws IOException {
    try (Stream<Path> pages = Files.walk(Path.of(folder))) {
      return pages
          .filter(page -> page.toString().endsWith(".md") && !page.endsWith("metrics.md"))
          .flatMap(page -> CODE.matcher(read(page)).results())
          .map(code -> code.group(1) == null ? code.group(2) : code.group(1))
          .flatMap(code -> CALL.matcher(code).results())
          .map(call -> call.group(1))
          .toList();
    }
  }

  private static String read(Path page) {
    try {
      return Files.readString(page).replace("\\\n", " ");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
