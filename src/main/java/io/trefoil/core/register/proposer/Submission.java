package io.trefoil.core.register.proposer;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.core.register.quorum.Deadline;
import java.util.Comparator;
import java.util.Optional;

/// A batch that waits at its proposer.
///
/// @param coordinator the node that gets the answer
/// @param deadline when the last of the batch's clients stops waiting
public record Submission(Peer coordinator, Submit batch, Deadline deadline, Gate gate) {

  /// About how much memory a batch or a round takes apart from its values, in bytes.
  static final int BYTES = 1_000;

  /// The order in a round: by [Lane], and among requests for the lock, the oldest transaction
  /// first. Offers come last, because they have not waited.
  static final Comparator<Submission> ORDER =
      Comparator.comparing((Submission each) -> each.batch.lane())
          .thenComparing(
              each -> each.lockRequest().map(TransactionStep.Lock::owner).orElse(null),
              Comparator.nullsLast(Comparator.naturalOrder()));

  /// Where batches come from one at a time.
  record Sender(NodeId coordinator, Lane lane) {}

  /// Is asked just before each change of a batch is applied, so that no change is applied after its
  /// client has been told that it was not done.
  @FunctionalInterface
  public interface Gate {

    /// Whether the client of a change still waits. After `true`, the change may have been applied.
    ///
    /// @param place the index of the change in the batch
    boolean admits(int place, Now now);

    /// For how many milliseconds up to now this proposer has certainly applied no change of the
    /// batch, or of a duplicate of it; 0 if it cannot tell. If that is longer than the batch has
    /// existed, its coordinator may safely put the changes into a new batch.
    default long unappliedMillis(Now now) {
      return 0;
    }
  }

  /// About how much memory the batch takes, in bytes.
  int bytes() {
    int bytes = BYTES;
    for (Request change : batch.changes()) {
      bytes += change.bytes();
    }
    return bytes;
  }

  Sender sender() {
    return new Sender(coordinator.id(), batch.lane());
  }

  /// The batch's first change, if that asks for the key's lock.
  Optional<TransactionStep.Lock> lockRequest() {
    return !batch.changes().isEmpty()
            && batch.changes().getFirst().operation() instanceof TransactionStep.Lock lock
        ? Optional.of(lock)
        : Optional.empty();
  }
}
