package io.trefoil.core.map.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Accept;
import io.trefoil.core.map.protocol.MapMessage.Accepted;
import io.trefoil.core.map.protocol.MapMessage.OfCouncil;
import io.trefoil.core.map.protocol.MapMessage.Outbid;
import io.trefoil.core.map.protocol.MapMessage.Prepare;
import io.trefoil.core.map.protocol.MapMessage.Promised;
import io.trefoil.core.map.protocol.MapWrite.CouncilVote;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Partitions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MapAcceptorTest {

  private static final long EPOCH = 2;
  private static final long NONCE = 77;
  private static final ClusterMap MAP =
      new GenesisSettings(1, new Partitions(4), 3, 8, ClusterVersion.OLDEST, false)
          .found(
              7,
              List.of(MapMember.active(new NodeId(1), "a", "", 1, new Address("10.0.0.1", 7400))));

  private final MapAcceptor acceptor = new MapAcceptor(CouncilVote.none(EPOCH), NONCE, Rule.ALL);

  @Test
  void aPromiseIsKept() {
    assertEquals(promised(5, 0, Optional.empty()), prepare(5));
    assertEquals(new Outbid(EPOCH, ballot(4), ballot(5)), prepare(4));
    assertEquals(new Outbid(EPOCH, ballot(4), ballot(5)), accept(4));
    assertEquals(Optional.empty(), acceptor.accepted());
    assertEquals(ballot(5), acceptor.promised());
  }

  @Test
  void whatWasAcceptedIsToldToTheNextProposer() {
    prepare(5);
    assertEquals(new Accepted(EPOCH, ballot(5)), accept(5));
    assertEquals(Optional.of(MAP), acceptor.accepted());
    assertEquals(promised(6, 5, Optional.of(MAP)), prepare(6));
  }

  /// The answer may have been lost.
  @Test
  void aRepeatedQuestionIsAnsweredAgainAndWritesNothing() {
    prepare(5);
    assertTrue(acceptor.changed().isPresent());
    assertEquals(promised(5, 0, Optional.empty()), prepare(5));
    assertFalse(acceptor.changed().isPresent());

    accept(5);
    assertEquals(
        Optional.of(new CouncilVote(EPOCH, ballot(5), ballot(5), Optional.of(MAP))),
        acceptor.changed());
    assertEquals(new Accepted(EPOCH, ballot(5)), accept(5));
    assertFalse(acceptor.changed().isPresent());
  }

  @Test
  void aProposalNeedsTheNonceOfAPromise() {
    assertTrue(acceptor.isInvited(new Accept(EPOCH, ballot(5), MAP, List.of(1L, NONCE))));
    assertFalse(acceptor.isInvited(new Accept(EPOCH, ballot(5), MAP, List.of(1L, 2L))));
  }

  @Test
  void aVoteOnAnEarlierMapIsVoid() {
    prepare(5);
    accept(5);
    acceptor.begin(EPOCH + 1);
    assertEquals(MapBallot.ZERO, acceptor.promised());
    assertEquals(Optional.empty(), acceptor.accepted());
    assertFalse(acceptor.changed().isPresent());
  }

  private OfCouncil prepare(long round) {
    return acceptor.answer(new Prepare(EPOCH, ballot(round)));
  }

  private OfCouncil accept(long round) {
    return acceptor.answer(new Accept(EPOCH, ballot(round), MAP, List.of(NONCE)));
  }

  private static Promised promised(long round, long accepted, Optional<ClusterMap> map) {
    MapBallot before = accepted == 0 ? MapBallot.ZERO : ballot(accepted);
    return new Promised(EPOCH, ballot(round), before, map, NONCE);
  }

  private static MapBallot ballot(long round) {
    return new MapBallot(round, new NodeId(3));
  }
}
