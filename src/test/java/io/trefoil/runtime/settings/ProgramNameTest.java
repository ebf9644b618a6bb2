package io.trefoil.runtime.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramNameTest {
  @Test
  void onlyCommandsGetTheName() {
    String text =
        "run '%1$s ring && %1$s count' for the cluster trefoil now:\n  %1$s get a | %1$s put 'trefoil'";
    assertEquals(
        text.formatted("$x/trefoil"), ProgramName.in(text.formatted("trefoil"), "$x/trefoil"));
  }

  @Test
  void everyPartOfANodesCommandGetsTheArguments() {
    assertEquals(
        "'trefoil a --ca my\\ ca && trefoil b c --ca my\\ ca' ends it; trefoil is 'x'",
        ProgramName.withArguments(
            "'/opt/trefoil a && /opt/trefoil b c' ends it; trefoil is 'x'",
            List.of("--ca", "my ca")));
  }
}
