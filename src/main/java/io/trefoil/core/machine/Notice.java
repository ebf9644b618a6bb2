package io.trefoil.core.machine;

import io.trefoil.core.model.Address;
import java.time.Duration;
import java.util.List;

/// A notification to a machine, from its host or from another machine of the same node.
public sealed interface Notice {

  /// The node has started. Always the first notice.
  record Started() implements Notice {}

  /// The host names of the seeds were resolved.
  ///
  /// @param seeds literal addresses, with or without this node's own
  record SeedsResolved(List<Address> seeds) implements Notice {}

  /// A cluster map came into force on this node.
  record MapAdopted(long epoch) implements Notice {}

  /// The host has measured the free space of the node's disk.
  ///
  /// @param usePercent how much of the disk is in use, not counting its reserve. At 100 the reserve
  ///   is being used, and clients can store no new values here
  /// @param isExhausted whether half of the reserve is gone too. The node then stores a value only
  ///   if no quorum is left without it
  /// @param isCritical whether the node is about to stop for lack of space, and stores no value at
  ///   all
  record DiskMeasured(int usePercent, boolean isExhausted, boolean isCritical) implements Notice {

    /// The `usePercent` from which the reserve is being used.
    public static final int FULL = 100;

    /// A disk that is not critical.
    public DiskMeasured(int usePercent, boolean isExhausted) {
      this(usePercent, isExhausted, false);
    }

    /// Whether the reserve is being used.
    public boolean isFull() {
      return usePercent >= FULL;
    }
  }

  /// The host has found that the node answers requests promptly, so its code is warm.
  record WarmedUp() implements Notice {}

  /// The host has read the requests that waited in its sockets at an [Event.Thawed].
  record CaughtUp(Now thaw) implements Notice {}

  /// An operator gave this node a command.
  record Commanded(Command command) implements Notice {}

  /// This node is being stopped for good.
  record Leaving() implements Notice {}

  /// This node is being stopped for a while.
  ///
  /// @param back the longest time until it is back
  record Restarting(Duration back) implements Notice {}

  /// The last input of a run. The host still makes all writes durable that have been emitted,
  /// including those in response to this notice.
  record Stopped() implements Notice {}
}
