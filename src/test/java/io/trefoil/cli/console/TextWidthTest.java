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
  void aCommandThatIsTooLongIsNotBrokenEither() {
    String command = "'./trefoil decommission " + "x".repeat(90) + " --context shop'";
    assertEquals(List.of("Run", command, "now."), TextWidth.wrap("", "Run " + command + " now."));
  }
}
