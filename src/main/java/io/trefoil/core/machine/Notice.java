package io.trefoil.core.machine;

import io.trefoil.core.model.Address;
import java.time.Duration;
import java.util.List;

/// What a machine is told by its host, or by another machine of the node.
public sealed interface Notice {

  /// The node has started. Always the first notice.
  record Started() implements Notice {}

  /// The host names of the seeds were resolved.
  ///
  /// @param seeds literal addresses, with or without this node's own
  record SeedsResolved(List<Address> seeds) implements Notice {}

  /// A cluster map came into force on this node.
  record MapAdopted(long epoch) implements Notice {}

  /// The free space of the node's disk was measured.
  ///
  /// @param usePercent how much of the disk is in use, without the reserve: at 100 per cent the
  ///   reserve is touched, and clients can store no new values here
  /// @param isExhausted whether half of the reserve is gone, too, so that no value at all is stored
  record DiskMeasured(int usePercent, boolean isExhausted) implements Notice {

    /// The use at which the reserve is touched, in per cent.
    public static final int FULL = 100;

    /// Whether the reserve is touched.
    public boolean isFull() {
      return usePercent >= FULL;
    }
  }

  /// An operator gave this node a command.
  record Commanded(Command command) implements Notice {}

  /// This node is being stopped for good.
  record Leaving() implements Notice {}

  /// This node is being stopped for a while.
  ///
  /// @param back the longest time until it is back
  record Restarting(Duration back) implements Notice {}

  /// The last input of a run. The host still makes the writes durable that it was given.
  record Stopped() implements Notice {}
}
