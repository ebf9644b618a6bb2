package io.trefoil.core.node;

import io.trefoil.core.broadcast.protocol.BroadcastAlarm;
import io.trefoil.core.listing.protocol.ListingAlarm;
import io.trefoil.core.map.protocol.MapAlarm;
import io.trefoil.core.membership.protocol.MembershipAlarm;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.snapshot.protocol.SnapshotAlarm;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm;
import io.trefoil.core.watch.protocol.WatchAlarm;

/// An alarm of a node: its pulse, or the alarm of one of its machines, wrapped so that it can be
/// routed back to that machine.
public sealed interface Alarm {

  /// A regular tick. If it fires late, the process was frozen or is overloaded.
  record PulseDue() implements Alarm {}

  /// An alarm of the membership protocol.
  record OfMembership(MembershipAlarm alarm) implements Alarm {
    @Override
    public int hashCode() {
      return hash(alarm);
    }
  }

  /// An alarm of the map machine.
  record OfMap(MapAlarm alarm) implements Alarm {
    @Override
    public int hashCode() {
      return hash(alarm);
    }
  }

  /// An alarm of the register machine.
  record OfRegister(RegisterAlarm alarm) implements Alarm {
    @Override
    public int hashCode() {
      return hash(alarm);
    }
  }

  /// An alarm of stabilization.
  record OfStabilization(StabilizationAlarm alarm) implements Alarm {
    @Override
    public int hashCode() {
      return hash(alarm);
    }
  }

  /// An alarm of the listing machine.
  record OfListing(ListingAlarm alarm) implements Alarm {}

  /// An alarm of the snapshot machine.
  record OfSnapshot(SnapshotAlarm alarm) implements Alarm {}

  /// An alarm of the watch machine.
  record OfWatch(WatchAlarm alarm) implements Alarm {
    @Override
    public int hashCode() {
      return hash(alarm);
    }
  }

  /// An alarm of the broadcast machine.
  record OfBroadcast(BroadcastAlarm alarm) implements Alarm {}

  /// Includes the alarm's class in its hash. Records without fields all have the hash 0, so they
  /// would collide in the host's table of alarms, and make every lookup a linear search.
  private static int hash(Object alarm) {
    return 31 * alarm.getClass().getName().hashCode() + alarm.hashCode();
  }
}
