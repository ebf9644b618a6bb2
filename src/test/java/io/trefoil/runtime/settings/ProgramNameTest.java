package io.trefoil.runtime.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ProgramNameTest {
  @Test
  void onlyCommandsGetTheName() {
    String text =
        "run '%1$s ring && %1$s count' for the cluster trefoil now:\n  %1$s get a | %1$s put 'trefoil'";
    assertEquals(
        text.formatted("$x/trefoil"), ProgramName.in(text.formatted("trefoil"), "$x/trefoil"));
  }
}
