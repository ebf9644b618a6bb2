package io.trefoil.core.stabilization;

import static io.trefoil.core.stabilization.StabilizationNetwork.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Input;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compare;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compared;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A node whose disk is slower than the questions of the others.
class WaitingQuestionsTest {

  private final StabilizationNetwork net = new StabilizationNetwork(7, 3);
  private final Deque<Effect<StabilizationMessage, StabilizationAlarm, Void>> effects =
      new ArrayDeque<>();

  /// 32 are worked on, and 256 wait.
  @Test
  void tooManyQuestionsAreDropped() {
    net.map(ReplicaSet.of(1, ids(1, 2, 3)));
    net.site(1).start();
    for (int number = 1; number <= 1_000; number++) {
      var question = new Compare(number, 0, 1, 1, BucketSums.EMPTY, Ballot.ZERO, List.of());
      take(new Input.Heard<>(net.site(2).peer(), question));
    }

    int answers = 0;
    while (!effects.isEmpty()) {
      switch (effects.removeFirst()) {
        case Effect.Scan<?, ?, ?> scan ->
            take(new Input.Scanned<>(scan.requestId(), new ScanPage(List.of(), true)));
        case Effect.Send<?, ?, ?> send when send.message() instanceof Compared -> answers++;
        default -> {
          // Alarms and other messages do not matter here.
        }
      }
    }
    assertEquals(32 + 256, answers);
  }

  private void take(Input<StabilizationMessage, StabilizationAlarm> input) {
    net.site(1).machine.orElseThrow().on(input, net.now(), effects::add);
  }
}
