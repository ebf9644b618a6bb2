package io.trefoil.simulation.invariant;

import io.trefoil.core.machine.Now;
import io.trefoil.core.node.Node;
import io.trefoil.simulation.hardware.VirtualClock;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;

/// Every node's time is as close to the median of all wall clocks as the node says.
final class TimeIsRight {

  private TimeIsRight() {}

  static boolean holds(World world) {
    var running = world.running();
    long[] wrong =
        running.stream().mapToLong(h -> h.clock().offsetMillis(world.nanos())).sorted().toArray();
    long median = wrong[(wrong.length - 1) / 2];
    return running.stream().allMatch(host -> isRight(host, median, world.nanos()));
  }

  /// @param median by how much the cluster's time is wrong
  private static boolean isRight(Host host, long median, long nanos) {
    if (!(host.machine().orElseThrow() instanceof Node node)) {
      return true;
    }
    Now now = host.clock().at(nanos);
    long expected = VirtualClock.EPOCH_MILLIS + nanos / 1_000_000 + median;
    long time = node.clock().wallMillis(now);
    return Math.abs(time - expected) <= node.clock().errorMillis();
  }
}
