package io.trefoil.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.machine.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each rule of the protocols has a [io.trefoil.core.RuleTest], and the documents name it.
class RuleCasesTest {

  private static final Pattern TEST =
      Pattern.compile("(?m)^  @RuleTest\\(([^)]+)\\)[^{]*?void (\\w+)");
  private static final Pattern RULE = Pattern.compile("[A-Z_]{2,}");

  /// A table row that begins with a rule and ends with a test.
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `([A-Z_]+)` \\|.*\\| `(\\w+Test\\.\\w+)` \\|$");

  private record Case(Rule rule, String test) {}

  @Test
  void everyRuleHasACase() throws IOException {
    List<Rule> shown = tested().stream().map(Case::rule).toList();
    assertEquals(List.of(), except(Rule.ALL, shown), "rules without a @RuleTest");
  }

  @Test
  void theDocumentsNameTheCasesThatThereAre() throws IOException {
    List<Case> tested = tested();
    List<Case> documented = documented();
    assertEquals(List.of(), except(tested, documented), "cases that are in no table of rules");
    assertEquals(List.of(), except(documented, tested), "rows without such a @RuleTest");
  }

  private static List<Case> tested() throws IOException {
    List<Case> cases = new ArrayList<>();
    for (Path file : files("src/test/java", "Test.java")) {
      String type = file.getFileName().toString().replace(".java", "");
      for (MatchResult test : TEST.matcher(Files.readString(file)).results().toList()) {
        for (MatchResult rule : RULE.matcher(test.group(1)).results().toList()) {
          cases.add(new Case(Rule.valueOf(rule.group()), type + "." + test.group(2)));
        }
      }
    }
    return cases;
  }

  private static List<Case> documented() throws IOException {
    List<Case> cases = new ArrayList<>();
    for (Path page : files("docs/internals/protocols", ".md")) {
      for (MatchResult row : ROW.matcher(Files.readString(page)).results().toList()) {
        cases.add(new Case(Rule.valueOf(row.group(1)), row.group(2)));
      }
    }
    return cases;
  }

  private static List<Path> files(String folder, String ending) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(folder))) {
      return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
    }
  }

  private static <T> List<T> except(Collection<T> all, Collection<T> some) {
    return all.stream().filter(each -> !some.contains(each)).toList();
  }
}
