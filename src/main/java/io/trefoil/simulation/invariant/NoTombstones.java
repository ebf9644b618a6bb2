package io.trefoil.simulation.invariant;

import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.node.Node;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import java.util.stream.IntStream;

/// At rest a key without a value finally uses no space: its tombstone, its expired value and its
/// promises are removed, and so are the rows of all idempotency tables and the locks of
/// transactions. Those with a timestamp from a clock that was ahead may stay until that time has
/// come, as their node knows the time.
final class NoTombstones {

  private final AtRest cluster;
  private final long nanos;
  private final long keptMillis;

  private NoTombstones(World world) {
    cluster = AtRest.of(world);
    nanos = world.nanos();
    keptMillis = world.settings().idempotency().toMillis();
  }

  static boolean holds(World world) {
    var rule = new NoTombstones(world);
    return rule.cluster.hosts().stream().allMatch(rule::holds);
  }

  private boolean holds(Host host) {
    Node node = host.node();
    long wallMillis = node.clock().wallMillis(host.clock().at(nanos));
    return IntStream.range(0, cluster.map().replicaSets().size())
        .mapToObj(partition -> host.disk().latest(partition).values())
        .allMatch(registers -> registers.stream().noneMatch(each -> isDue(each, wallMillis)));
  }

  /// The times in a dedup state, and the ballot of a row, are ahead even if all clocks are right.
  private boolean isDue(Register register, long wallMillis) {
    boolean isEmpty = register.record().filter(record -> record.visibleAt(wallMillis)).isEmpty();
    long millis = Math.max(register.accepted().at().millis(), register.promised().at().millis());
    boolean isRow = register.record().filter(IdempotencyRow::isRow).isPresent();
    DedupState dedupState = register.dedupState();
    long untilMillis = Math.max(register.lastMillis(), dedupState.outcomesUntilMillis());
    boolean isLocked =
        register
            .record()
            .flatMap(Record::lock)
            .filter(lock -> lock.version().millis() <= wallMillis)
            .isPresent();
    return isLocked
        || isEmpty && (isRow || millis <= wallMillis) && untilMillis <= wallMillis + keptMillis;
  }
}
