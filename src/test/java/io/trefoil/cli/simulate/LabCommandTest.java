package io.trefoil.cli.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.TestConsole;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
@Tag("slow")
class LabCommandTest {

  private final TestConsole captured = new TestConsole();

  /// `.ci/same-traces` compares this output between two commits.
  @Test
  void tracesPrintsOneLinePerScenarioWithAHashThatDependsOnlyOnTheSeeds() {
    String first = traces("1..1");
    assertTrue(first.matches("[0-9a-f]{16} lossy\n"), first);
    assertEquals(first, traces("1..1"));
    assertNotEquals(first, traces("2..2"));
  }

  private String traces(String seeds) {
    assertEquals(0, captured.run("lab", "traces", "--scenarios", "lossy", "--seeds", seeds));
    return captured.out();
  }
}
