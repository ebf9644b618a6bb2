package io.trefoil.core.map.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Now;
import io.trefoil.core.map.Neighbourhood;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Partitions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LivenessTrackerTest {

  private final LivenessTracker tracker = new LivenessTracker();
  private final Neighbourhood seen = new Neighbourhood();
  private final ClusterMap map =
      new GenesisSettings(3, new Partitions(4), 3, 8, ClusterVersion.OLDEST, false)
          .found(7, List.of(member(1), member(2), member(3)));

  /// Membership does not know the third member.
  LivenessTrackerTest() {
    seen.see(member(1), Presence.ALIVE, Duration.ZERO);
    seen.see(member(2), Presence.DEAD, Duration.ofSeconds(5));
    seen.isSteady = true;
  }

  @Test
  void whileNothingChangesOnlyTimePasses() {
    LivenessSnapshot first = observe(map, 0);
    LivenessSnapshot later = observe(map, 10);

    assertSame(first.alive(), later.alive());
    assertTrue(later.isAwayFor(new NodeId(2), Duration.ofSeconds(15)));
    assertFalse(later.isAwayFor(new NodeId(2), Duration.ofSeconds(16)));
    assertTrue(later.isAwayFor(new NodeId(3), Duration.ofSeconds(10)));
    assertFalse(later.isAwayFor(new NodeId(3), Duration.ofSeconds(11)));
  }

  @Test
  void aChangeOfMembershipIsSeen() {
    observe(map, 0);
    seen.see(member(2), Presence.ALIVE, Duration.ZERO);
    seen.isSteady = false;

    assertEquals(List.of(member(1), member(2)), observe(map, 1).alive());
  }

  @Test
  void anotherMapIsSeen() {
    observe(map, 0);
    List<MapMember> more = List.of(member(1), member(2), member(3), member(4));

    assertEquals(3, observe(map.next(more, map.council(), map.replicaSets()), 1).absent().size());
  }

  private LivenessSnapshot observe(ClusterMap inForce, long seconds) {
    return tracker.observe(inForce, seen, new Now(Duration.ofSeconds(seconds).toNanos(), 0));
  }

  private static MapMember member(int number) {
    return MapMember.active(new NodeId(number), "n" + number, "", 1, new Address("n" + number, 1));
  }
}
