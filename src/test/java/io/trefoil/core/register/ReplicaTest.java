package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.MachineNetwork.Packet;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Accepted;
import io.trefoil.core.register.protocol.RegisterMessage.WrongEpoch;
import io.trefoil.core.register.protocol.RoundId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What a replica answers to single requests. Nodes 0, 1 and 2 vote.
class ReplicaTest {

  private static final Key KEY = new Key("k");
  private static final RoundId ROUND = new RoundId(9, 1);

  private final RegisterNetwork network = new RegisterNetwork(4, Rule.ALL);

  /// The first answer may have been lost.
  @Test
  void aRepeatedRequestIsAnsweredAgain() {
    assertEquals(List.of(new Accepted(ROUND)), answers(0, new KeyLocation(KEY, 0, 1)));
    assertEquals(List.of(new Accepted(ROUND)), answers(0, new KeyLocation(KEY, 0, 1)));
  }

  @Test
  void aNodeThatDoesNotVoteAcceptsNothing() {
    assertEquals(List.of(new WrongEpoch(ROUND, 0)), answers(3, new KeyLocation(KEY, 0, 1)));
  }

  @Test
  void aDamagedReplicaAcceptsNothing() {
    network.site(0).ask(machine -> machine.damage(0));
    assertEquals(List.of(new WrongEpoch(ROUND, 0)), answers(0, new KeyLocation(KEY, 0, 1)));
  }

  @Test
  void aKeyIsNotAcceptedInAnotherPartition() {
    assertEquals(List.of(new WrongEpoch(ROUND, 0)), answers(0, new KeyLocation(KEY, 1, 1)));
  }

  @Test
  void theVotersOfAnotherEpochAreAskedAgain() {
    assertEquals(List.of(new WrongEpoch(ROUND, 1)), answers(0, new KeyLocation(KEY, 0, 2)));
  }

  private List<RegisterMessage> answers(int node, KeyLocation location) {
    Ballot ballot =
        new Ballot(
            location.epoch(),
            HybridTimestamp.ofMillis(RegisterNetwork.WALL_MILLIS),
            RegisterNetwork.id(3),
            1);
    Record record = Record.of(new Version(ballot), Value.of(new byte[1]));
    var accept = new Accept(ROUND, location, new Proposal(ballot, record, DedupState.EMPTY, false));
    network.packets.clear();
    network.deliver(new Packet<>(network.site(3).peer(), network.site(node).peer(), 0, accept));
    return network.packets.stream().map(Packet::message).toList();
  }
}
