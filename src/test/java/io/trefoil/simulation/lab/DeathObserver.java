package io.trefoil.simulation.lab;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Host.Status;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Observes which members the nodes of a world hold alive or dead, from their announcements: which
/// nodes see all others, when a crash was detected, and which deaths were false.
final class DeathObserver implements Observer {

  /// For this long after its last fault a host may rightly be held dead.
  private static final long RECOVERY = Duration.ofMinutes(1).toNanos();

  private static final long EPISODE = Duration.ofSeconds(10).toNanos();

  private final World world;
  private final Map<NodeId, Integer> hosts = new LinkedHashMap<>();
  private final int[] alive;
  private final long[] faultNanos;
  private final long[] falseDeathNanos;
  private final List<Long> found = new ArrayList<>();
  private int wanted = -1;
  private long falseDeaths;

  DeathObserver(World world) {
    this.world = world;
    this.alive = new int[world.hosts().size()];
    this.faultNanos = new long[alive.length];
    this.falseDeathNanos = new long[alive.length];
    Arrays.fill(faultNanos, -RECOVERY - 1);
    Arrays.fill(falseDeathNanos, -RECOVERY - 1);
    world.hosts().forEach(host -> hosts.put(host.id(), host.number()));
    world.observe(this);
  }

  /// Whether every running node holds that number of members alive, itself included.
  boolean isEverybodyAt(int members) {
    for (Host host : world.hosts()) {
      if (host.status() == Status.UP && alive[host.number()] != members) {
        return false;
      }
    }
    return true;
  }

  /// The number of times that a node without a fault in the last minute was declared dead.
  /// Announcements of several nodes within a few seconds count once, because they tell each other.
  long falseDeaths() {
    return falseDeaths;
  }

  /// Starts to record when the other nodes declare a host dead.
  void watchFor(int host) {
    wanted = host;
    found.clear();
  }

  /// When the other nodes declared the host dead, in virtual nanoseconds, in order.
  List<Long> found() {
    return found;
  }

  /// Records a fault of a host: it may rightly be declared dead.
  void recordFault(int host) {
    faultNanos[host] = world.nanos();
  }

  @Override
  public void changed(Host host, long nanos) {
    recordFault(host.number());
    if (host.status() == Status.DOWN) {
      alive[host.number()] = 0;
    }
  }

  @Override
  public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
    if (effect instanceof Effect.Announce<Envelope, Alarm, Write>(Event event)
        && event instanceof Event.MemberChanged change) {
      count(host, change, nanos);
    }
  }

  private void count(Host host, Event.MemberChanged change, long nanos) {
    if (change.before().filter(before -> before == MemberState.ALIVE).isPresent()) {
      alive[host.number()]--;
    }
    if (change.state() == MemberState.ALIVE) {
      alive[host.number()]++;
    }
    if (change.state() == MemberState.DEAD) {
      died(hosts.get(change.node()), nanos);
    }
  }

  private void died(int host, long nanos) {
    if (host == wanted) {
      found.add(nanos);
    } else if (isWell(world.host(host))) {
      falseDeaths += nanos - falseDeathNanos[host] > EPISODE ? 1 : 0;
      falseDeathNanos[host] = nanos;
    }
  }

  private boolean isWell(Host host) {
    return host.status() == Status.UP && world.nanos() - faultNanos[host.number()] > RECOVERY;
  }
}
