package io.trefoil.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.machine.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each rule of the protocols has a [io.trefoil.core.RuleTest].
class RuleCasesTest {

  private static final Pattern TEST =
      Pattern.compile("(?m)^  @RuleTest\\(([^)]+)\\)[^{]*?void \\w+");
  private static final Pattern RULE = Pattern.compile("[A-Z_]{2,}");

  @Test
  void everyRuleHasACase() throws IOException {
    Set<Rule> untested = EnumSet.allOf(Rule.class);
    for (Path file : tests()) {
      for (MatchResult test : TEST.matcher(Files.readString(file)).results().toList()) {
        for (MatchResult rule : RULE.matcher(test.group(1)).results().toList()) {
          untested.remove(Rule.valueOf(rule.group()));
        }
      }
    }
    assertEquals(Set.of(), untested, "rules without a @RuleTest");
  }

  private static List<Path> tests() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      return files.filter(file -> file.toString().endsWith("Test.java")).toList();
    }
  }
}
