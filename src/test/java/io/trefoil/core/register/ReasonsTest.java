package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Outcome.Reason;
import io.trefoil.service.problem.OutcomeProblems;
import org.junit.jupiter.api.Test;

/// What a client is told when its time ends.
class ReasonsTest extends RegisterScript {

  @Test
  void aLiveProposerIsNotMissing() {
    long put = network.ask(3, put("a").within(50));
    assertEquals(new Outcome.Unknown(new Reason.NoQuorum(ids(1, 2))), await(put, 3, 0));
  }

  @Test
  void aWriteToSlowDisksTimesOut() {
    network.site(0).diskHangs = true;
    network.site(1).diskHangs = true;
    assertEquals(new Outcome.Unknown(new Reason.TimedOut()), ask(put("a"), 3, 0, 1, 2));
  }

  @Test
  void oneDeadVoterIsNotBlamedForATimeout() {
    isLost = _ -> true;
    assertEquals(new Outcome.NotDone(new Reason.TimedOut()), ask(GET, 3, 0, 1));
  }

  @Test
  void aNodeWithAMapSaysThatItLacksItsLease() {
    network.site(3).mayCoordinate = false;
    assertSays("This node has no lease yet", ask(GET, 3, 0, 1, 2));
  }

  @Test
  void aWrongClockIsNotCalledACompetitor() {
    setClocks(3_600_000, 0);
    network.site(0).start();
    assertSays("A clock is far off", await(network.propose(0, put("a").within(10)), 0, 1, 2));
  }

  private static void assertSays(String beginning, Outcome outcome) {
    Reason reason =
        outcome instanceof Outcome.Unknown(var why)
            ? why
            : assertInstanceOf(Outcome.NotDone.class, outcome).reason();
    String detail = OutcomeProblems.notDone(reason).problem().detail();
    assertTrue(detail.startsWith(beginning), detail);
  }
}
