package io.trefoil;

import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class ProgramsTest {

  @Test
  void aMissingProgramFailsATestOnTheBuildServerAndSkipsItElsewhere() {
    assertThrows(AssertionError.class, () -> Programs.missing("example", true));
    assertThrows(TestAbortedException.class, () -> Programs.missing("example", false));
  }
}
