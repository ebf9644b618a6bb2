package io.trefoil.core.snapshot;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.listing.TableNetwork;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.snapshot.protocol.SnapshotAlarm;
import io.trefoil.core.snapshot.protocol.SnapshotMessage;

/// Snapshot machines with registers in memory, and four partitions. Packets wait until the test
/// delivers them.
final class SnapshotNetwork
    extends TableNetwork<SnapshotMessage, SnapshotAlarm, ViewWrite, SnapshotMachine> {

  SnapshotNetwork(int nodes) {
    super(1);
    for (int node = 1; node <= nodes; node++) {
      add(new Site(node));
    }
  }

  Site site(int node) {
    return (Site) tableHost(node);
  }

  final class Site extends TableHost {
    Site(int number) {
      super(number);
    }

    @Override
    protected SnapshotMachine boot() {
      return new SnapshotMachine(id, runs, this, this, this, new HybridClock(id, runs), rules);
    }

    boolean isPaused() {
      return machine.orElseThrow().isPaused();
    }
  }
}
