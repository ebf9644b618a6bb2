package io.trefoil;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class ProgramsTest {

  @Test
  void aMissingProgramFailsATestOnTheBuildServerAndSkipsItElsewhere() {
    var printed = new ByteArrayOutputStream();
    var console = new PrintStream(printed);
    assertThrows(AssertionError.class, () -> Programs.missing("example", true, console));
    assertThrows(TestAbortedException.class, () -> Programs.missing("example", false, console));
    assertTrue(printed.toString().startsWith("example is not installed"), printed::toString);
  }
}
