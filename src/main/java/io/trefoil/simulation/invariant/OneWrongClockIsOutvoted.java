package io.trefoil.simulation.invariant;

import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Node;
import io.trefoil.simulation.hardware.VirtualClock;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// While only one machine's clock was ever set wrongly, an agreed time is the true one. The checker
/// of histories cannot see this: it allows whatever difference the nodes' times had.
final class OneWrongClockIsOutvoted implements AdoptionObserver {

  /// Clocks agree within a second, and a peer's time is known within another.
  private static final long TOLERANCE_MILLIS = 2_000;

  private final World world;
  private final Set<Integer> wrong = new LinkedHashSet<>();
  private boolean applies = true;

  OneWrongClockIsOutvoted(World world) {
    this.world = world;
  }

  /// Nobody can outvote the only member.
  @Override
  public void adopted(Host host, ClusterMap map) {
    applies &= map.members().size() > 1;
  }

  @Override
  public void delivered(Host host, Input<Envelope, Alarm> input, long nanos) {
    if (host.clock().offsetMillis(nanos) != 0) {
      wrong.add(host.number());
    }
    applies &= wrong.size() <= 1 && host.clock().hasRightSpeed();
    if (applies
        && !wrong.isEmpty()
        && host.machine().orElseThrow() instanceof Node node
        && node.maps().isConfirmed()) {
      Now now = host.clock().at(nanos);
      long ahead = node.clock().wallMillis(now) - VirtualClock.trueMillis(nanos);
      boolean isWrong =
          node.clock().knowsTime(now)
              ? Math.abs(ahead) > TOLERANCE_MILLIS
              : ahead > TOLERANCE_MILLIS && !confirmsItself(node);
      if (isWrong) {
        world.violated(
            "one wrong clock does not move the time", host + " is ahead by " + ahead + " ms");
      }
    }
  }

  /// Any other node has measured the clock of a peer by the time it is confirmed. The only member
  /// of the council may have nothing but its own clock after a restart.
  private static boolean confirmsItself(Node node) {
    return node.map().orElseThrow().council().equals(List.of(node.id()));
  }
}
