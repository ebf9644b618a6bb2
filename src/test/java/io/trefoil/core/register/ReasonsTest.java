package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Outcome.Reason;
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
}
