package io.trefoil.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.map.protocol.MapWrite.CouncilVote;
import org.junit.jupiter.api.Test;

class WriteCounterTest {

  private static final Write VOTE = new Write.OfMap(CouncilVote.NONE);

  @Test
  void writesCountWhenTheProcessIsConfirmed() {
    var counter = new WriteCounter(10);
    counter.add(VOTE);
    assertEquals(10, counter.counted());
    counter.add(new Write.OfMap(new MapWrite.Confirmed()));
    assertEquals(12, counter.counted());
    counter.add(VOTE);
    assertEquals(13, counter.counted());
  }

  /// Others remember 11 writes. The earlier copy of the disk has 10, and a process that runs on it
  /// writes something before it ends.
  @Test
  void anEarlierReplicaOfADiskDoesNotCatchUp() {
    var copy = new WriteCounter(10);
    copy.add(VOTE);
    copy.add(VOTE);
    assertEquals(10, new WriteCounter(copy.counted()).counted());
  }
}
