package io.trefoil.simulation.invariant;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.KeyTotals;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.World;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// What a node saves at a clean stop is what its disk holds, and it writes nothing after that.
final class SavedSumsAreTrue implements Observer {

  private static final String RULE = "the sums and counts that a node saves are those of its disk";

  private final World world;
  private final Set<Integer> stopped = new TreeSet<>();

  SavedSumsAreTrue(World world) {
    this.world = world;
  }

  @Override
  public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
    if (effect instanceof Effect.Persist(_, Write write)) {
      if (stopped.contains(host.number())) {
        world.violated(RULE, host + " still writes " + write);
      } else if (write instanceof Write.AtStop(SavedReplicas saved)) {
        stopped.add(host.number());
        saved.replicas().forEach(replica -> check(host, replica));
      }
    }
  }

  @Override
  public void changed(Host host, long nanos) {
    if (host.status() == Host.Status.DOWN) {
      stopped.remove(host.number());
    }
  }

  private void check(Host host, SavedReplicas.Entry replica) {
    List<StoredRegister> held =
        host.disk().latest(replica.partition()).entrySet().stream()
            .map(row -> new StoredRegister(row.getKey(), row.getValue()).copiedIn(replica.epoch()))
            .toList();
    long keys =
        held.stream()
            .flatMap(row -> row.register().record().flatMap(Record::value).stream())
            .count();
    KeyTotals totals = KeyTotals.NONE;
    for (StoredRegister row : held) {
      totals = totals.plus(row.key(), row.register(), 1);
    }
    if (!replica.sums().equals(BucketSums.EMPTY.plus(held))
        || replica.keys() != keys
        || !replica.totals().equals(totals)) {
      world.violated(RULE, host + " saves " + replica + ", and has " + keys + " keys");
    }
  }
}
