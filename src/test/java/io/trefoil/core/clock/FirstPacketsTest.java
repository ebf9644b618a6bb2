package io.trefoil.core.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A node has just restarted, and one clock of the cluster is an hour off. All times are in
/// milliseconds since that start.
class FirstPacketsTest {
  private static final long RUN = 2;
  private static final long START = 1_800_000_000_000L;
  private static final long HOUR = 3_600_000;

  private final MedianClock clock = new MedianClock(RUN, Rule.ALL);
  private long ownError;

  @BeforeEach
  void hasAMap() {
    clock.keep(MedianClock.Company.PEERS);
  }

  @Test
  void aPacketWithoutAnEchoDoesNotHideAnEarlierOne() {
    ownError = HOUR;
    clock.hear(new NodeId(1), 1, new ClockReading(START + 19, nanos(19), 0, 0), at(20));
    hear(1, 0, 18, 21);
    assertEquals(21, Math.toIntExact(clock.millis(at(21)) - START), 10.0);
  }

  @Test
  void aSlowMachineWhoseNodeIsReplacedDoesNotAgreeWithItself() {
    hear(1, -HOUR, 19, 20);
    hear(2, -HOUR, 99, 100);
    hear(2, -HOUR, 299, 300);
    assertFalse(clock.isAgreed(at(300)));
  }

  @Test
  void twoPeersThatGoOnSendingOutvoteThisNode() {
    ownError = HOUR;
    hear(1, 0, 19, 20);
    hear(2, 0, 99, 100);
    hear(1, 0, 119, 120);
    assertTrue(clock.isAgreed(at(120)));
    assertEquals(120, Math.toIntExact(clock.millis(at(120)) - START), 10.0);
  }

  private void hear(int peer, long error, long sent, long arrived) {
    var reading = new ClockReading(START + sent + error, nanos(sent), RUN, nanos(sent - 1));
    clock.hear(new NodeId(peer), 1, reading, at(arrived));
    clock.millis(at(arrived));
  }

  private Now at(long millis) {
    return new Now(nanos(millis), START + millis + ownError);
  }

  private static long nanos(long millis) {
    return millis * MedianClock.MILLI;
  }
}
