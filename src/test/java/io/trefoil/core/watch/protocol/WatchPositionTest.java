package io.trefoil.core.watch.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchPositionTest {

  @Test
  void aPositionIsReadAsItWasWritten() {
    Map<NodeId, Mark> marks = new LinkedHashMap<>();
    marks.put(new NodeId(-1), new Mark(2, 1_041, true));
    marks.put(new NodeId(17), new Mark(1, 0, false));
    WatchPosition position = new WatchPosition(7, 5, marks);
    assertEquals("7-5.ffffffffffffffff-2-1041.0000000000000011-1-0x", position.toString());
    assertEquals(Optional.of(position), WatchPosition.parse(position.toString()));
    assertEquals(Optional.of(new WatchPosition(1, 1, Map.of())), WatchPosition.parse("1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "x", "1.", "1.17-1-1", "1.0000000000000011-1", "-1", "99999999999999999999"})
  void anythingElseIsNoPosition(String text) {
    assertEquals(Optional.empty(), WatchPosition.parse(text));
  }
}
