package io.trefoil.core.watch.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.watch.protocol.WatchAlarm;
import io.trefoil.core.watch.protocol.WatchMessage;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.core.watch.protocol.WatchTurn;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeServerTest {

  private final List<Effect<WatchMessage, WatchAlarm, Void>> effects = new ArrayList<>();
  private final WatchTurn turn = new WatchTurn(new Now(0, 0), effects::add);

  /// A forger can ask under as many names as it likes.
  @Test
  void tooManyQuestionsAreDropped() {
    var server = new ChangeServer(1, List::of, () -> 1);
    for (int node = 1; node <= 2_000; node++) {
      server.asked(new Peer(new NodeId(node), new Address("node", 1)), new Follow(1, 0, 0), turn);
    }
    effects.clear();

    server.answerDue(turn);

    assertEquals(1_000, effects.size());
  }
}
