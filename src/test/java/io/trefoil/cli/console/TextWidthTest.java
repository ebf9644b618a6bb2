package io.trefoil.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class TextWidthTest {

  @Test
  void aCommandStaysInOneLine() {
    String before = "x".repeat(70);
    String command = "'trefoil decommission node-5 --lost'.";

    assertEquals(
        List.of("Why: " + before, "     " + command),
        TextWidth.wrap("Why: ", before + " " + command));
  }

  @Test
  void aCommandThatIsTooLongIsBrokenBetweenWords() {
    String name = "x".repeat(90) + "'";

    assertEquals(
        List.of("'trefoil decommission", name),
        TextWidth.wrap("", "'trefoil decommission " + name));
  }
}
