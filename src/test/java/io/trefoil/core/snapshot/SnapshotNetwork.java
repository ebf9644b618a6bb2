package io.trefoil.core.snapshot;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.listing.TableNetwork;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.snapshot.protocol.SnapshotAlarm;
import io.trefoil.core.snapshot.protocol.SnapshotMessage;
import io.trefoil.core.snapshot.protocol.SnapshotWrite;
import java.util.ArrayList;
import java.util.List;

/// Snapshot machines with registers in memory, and four partitions. Packets wait until the test
/// delivers them.
final class SnapshotNetwork
    extends TableNetwork<SnapshotMessage, SnapshotAlarm, SnapshotWrite, SnapshotMachine> {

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
    int views;

    /// Whether scans wait in [#scans] until the test runs them.
    boolean isDiskSlow;

    final List<Runnable> scans = new ArrayList<>();

    Site(int number) {
      super(number);
    }

    @Override
    protected SnapshotMachine boot() {
      return new SnapshotMachine(id, runs, this, this, new HybridClock(id, runs), rules);
    }

    /// Tests write registers directly, so a part is frozen at once, too.
    @Override
    protected void perform(Effect<SnapshotMessage, SnapshotAlarm, SnapshotWrite> effect) {
      switch (effect) {
        case Effect.Persist(_, SnapshotWrite.Freeze(long part)) -> {
          disk.freeze(part);
          views++;
        }
        case Effect.Persist(_, SnapshotWrite.Discard(long part)) -> {
          disk.discard(part);
          views--;
        }
        case Effect.Scan<?, ?, ?> _ when isDiskSlow -> scans.add(() -> super.perform(effect));
        case Effect<?, ?, ?> _ -> super.perform(effect);
      }
    }

    boolean isPaused() {
      return machine.orElseThrow().isPaused();
    }
  }
}
