package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Nodes 3 and 4 have become voters, and have copied nothing yet.
class NewReplicasTest extends RegisterScript {

  @BeforeEach
  void beginMove() {
    write(put("a"), 0, 1, 2);
    adopt(FIRST.moving(2, ids(0, 3, 4)), 0, 1, 2, 3, 4);
  }

  @Test
  void aReadOfOneVoterFindsTheValueAtAnyOther() {
    network.run(100);
    assertEquals("a", readOne(KEY, 3, 4, 0));
  }

  @Test
  void emptyReplicasDoNotSayThatAKeyIsAbsent() {
    assertEquals(NO_ANSWER, readOne(KEY, 3, 4));
  }

  @Test
  void aQuorumSaysThatAKeyIsAbsent() {
    assertEquals(ABSENT, readOne(new Key("other"), 3, 0, 1));
  }

  @Test
  void theTimeOfAFloorIsCopiedAlsoFromAnEarlierEpoch() {
    var later = new Ballot(1, HybridTimestamp.ofMillis(9), NodeId.NONE, 0);
    network.site(3).ask(machine -> machine.install(0, List.of(), Ballot.lowestOf(2), 1));
    network.site(3).ask(machine -> machine.install(0, List.of(), later, 2));
    assertEquals(later.at(), network.machine(3).floor(0).at());
  }

  private String readOne(Key key, int... nodes) {
    return text(ask(Request.of(new Operation.Get(key, Consistency.ONE)), nodes));
  }
}
