package io.trefoil.core.map.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.MapWrite;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DurabilityBarrierTest {

  private final DurabilityBarrier barrier = new DurabilityBarrier();
  private final MapTurn turn = new MapTurn(new Now(0, 0), _ -> {});
  private final List<String> done = new ArrayList<>();

  @Test
  void whileTheDiskHangsOnlySoManyAnswersWait() {
    barrier.write(new MapWrite.Confirmed(), turn);
    for (int i = 0; i < 2 * DurabilityBarrier.MAX_WAITING; i++) {
      barrier.answer(turn, _ -> done.add("answer"));
    }
    barrier.then(turn, _ -> done.add("own step"));
    assertEquals(List.of(), done);

    barrier.persisted(1, turn);
    assertEquals(DurabilityBarrier.MAX_WAITING, done.indexOf("own step"));
  }
}
