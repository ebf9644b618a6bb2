package io.trefoil.core.register.proposer;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Peer;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.core.register.quorum.Deadline;

/// A batch at its proposer.
///
/// @param deadline when the last of its clients stops waiting
public record Submission(Peer coordinator, Submit batch, Deadline deadline, Gate gate) {

  /// About what a batch or a round takes in memory, beside its values.
  static final int BYTES = 1_000;

  /// Is asked just before each change of a batch is applied.
  @FunctionalInterface
  public interface Gate {

    /// Whether the client of the change at this place still waits.
    boolean admits(int place, Now now);

    /// For how long no change of the batch has been admitted here, in any copy; 0 if not known.
    default long unappliedMillis(Now now) {
      return 0;
    }
  }

  /// About how much memory it takes.
  int bytes() {
    int bytes = BYTES;
    for (Request change : batch.changes()) {
      bytes += change.bytes();
    }
    return bytes;
  }
}
