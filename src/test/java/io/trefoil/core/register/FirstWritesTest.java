package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.from;
import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.ring.ReplicaSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The first write of a term, for which only the proposer's own replica promises.
class FirstWritesTest extends RegisterScript {

  @Test
  void itNeedsNoPrepareAtOtherVotersAndBeginsATerm() {
    isLost = packet -> packet.message() instanceof Prepare && to(packet) != 0;
    write(put("a"), 3, 0, 1, 2);
    Version second = write(put("b"), 3, 0, 1, 2);
    for (int voter = 0; voter < 3; voter++) {
      assertEquals(second.ballot(), network.site(voter).register(KEY).accepted());
    }
  }

  @Test
  void aRestartedProposerNeedsNoPrepareAtOtherVoters() {
    write(add(1), 0, 1, 2);
    network.site(0).start();
    isLost = packet -> packet.message() instanceof Prepare && to(packet) != 0;
    write(add(1), 0, 1, 2);
    assertEquals("2", read(1, 2));
  }

  @Test
  void aVoterThatIsBehindAcceptsToo() {
    write(add(1), 0, 1, 2);
    write(add(1), 0, 1);
    network.site(0).start();
    isLost = packet -> packet.message() instanceof Prepare && to(packet) != 0;
    write(add(1), 0, 2);
    assertEquals("3", read(0, 2));
  }

  @Test
  void aRestartedProposerWhoseClockIsAheadEndsNoValue() {
    write(put("a").expiringAfter(600_000), 0, 1, 2);
    network.site(0).aheadMillis = 3_600_000;
    network.site(0).start();
    ask(put("b", new Condition.Absent()), 0, 1, 2);
    assertEquals("a", read(1, 2));
  }

  @Test
  void oneOtherVoterIsEnough() {
    isLost = packet -> packet.message() instanceof Prepare && to(packet) != 0;
    write(put("a"), 0, 2);
    assertEquals("a", read(1, 0));
  }

  @Test
  void twoOfFiveVotersAreNotEnough() {
    adopt(ReplicaSet.of(2, ids(0, 1, 2, 3, 4)), 0, 1, 2, 3, 4);
    List<Accept> accepts = collect(Accept.class);
    write(put("a"), 0, 1, 2, 3, 4);
    assertFalse(accepts.stream().anyMatch(accept -> accept.ifAtMost().isPresent()));
  }

  /// Nodes 0 and 3 are empty, and are no quorum of the old voters.
  @Test
  void aMovingPartitionPrepares() {
    write(add(5), 1, 2);
    adopt(FIRST.moving(2, ids(0, 1, 3)), 0, 1, 2, 3);
    write(add(1), 0, 1, 2, 3);
    assertEquals("6", read(0, 1, 2, 3));
  }

  /// A promise that is not on the proposer's disk could be taken back by a restart.
  @Test
  void theOtherVotersPromiseIfTheOwnDiskHangs() {
    network.site(0).diskHangs = true;
    List<Accept> accepts = collect(Accept.class);
    write(put("a"), 0, 1, 2);
    assertFalse(accepts.stream().anyMatch(accept -> accept.ifAtMost().isPresent()));
  }

  /// Node 1 has accepted "a" when node 2 creates the key with node 0.
  @Test
  void onlyOneOfTwoClientsCreatesAKey() {
    connect(0, 1, 2);
    long first = network.ask(0, put("a", new Condition.Absent()));
    network.deliver(packet -> from(packet) == 0 && to(packet) != 2);
    network.packets.clear();
    assertTrue(network.site(1).register(KEY).record().isPresent());
    assertEquals(Optional.empty(), network.site(0).register(KEY).record());

    isLost = packet -> packet.message() instanceof Accept && from(packet) == 0;
    Outcome second = await(network.propose(2, put("b", new Condition.Absent())), 0, 2);
    assertInstanceOf(Outcome.Done.class, second);
    isLost = _ -> false;
    assertInstanceOf(Outcome.Refused.class, await(first, 0, 1, 2));
    assertEquals("b", read(0, 1));
  }

  /// The floors of nodes 1 and 2 stand for receipts that they have removed, and node 0 has not.
  @Test
  void aLaterHorizonOfTheOtherVotersIsKept() {
    long horizonMillis = network.now().wallMillis() - 1_000;
    var floor = new Ballot(1, HybridTimestamp.ofMillis(horizonMillis), NodeId.NONE, 0);
    for (int voter = 1; voter < 3; voter++) {
      network.site(voter).ask(machine -> machine.install(0, List.of(), floor, 1));
    }
    write(put("a"), 0, 1, 2);
    assertEquals(horizonMillis, network.site(0).register(KEY).dedupState().horizonMillis());
  }
}
