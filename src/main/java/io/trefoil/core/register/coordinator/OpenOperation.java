package io.trefoil.core.register.coordinator;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Lane;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.quorum.Deadline;
import io.trefoil.core.register.quorum.RoundTrip;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/// An operation that the coordinator has started, with the callback for its outcome.
public final class OpenOperation {
  public final Request request;
  public final RoundTrip.Topic topic;

  /// Whether a proposer may have applied the change, or may still do so. Set when the change is
  /// sent to another node or taken by this node's proposer. It decides whether a failure is
  /// reported as unknown or as not done.
  public boolean mayBeApplied;

  /// Whether the operation waits for something that less load would not speed up: for the
  /// proposer's slow lane, for a lock, or for the last voters after it has been chosen.
  private BooleanSupplier isSetAside = () -> false;

  /// Until when a proposer has asked for patience, on the monotonic clock: it waits for a lock, or
  /// transfers a large value.
  public long excusedUntilNanos = Long.MIN_VALUE;

  /// The proposer's answer to the batch that applied the change; null before that.
  RegisterMessage.Applied applied;

  Optional<Withdrawal> withdrawal = Optional.empty();

  private final Set<OpenOperation> open;
  private final BiConsumer<Outcome, RegisterTurn> client;
  private boolean isAnswered;

  /// @param open the coordinator's unanswered operations. This operation removes itself when it is
  ///   answered
  OpenOperation(
      Request request,
      RoundTrip.Topic topic,
      Set<OpenOperation> open,
      BiConsumer<Outcome, RegisterTurn> client) {
    this.request = request;
    this.topic = topic;
    this.open = open;
    this.client = client;
  }

  boolean isChange() {
    return request.operation() instanceof Operation.Change;
  }

  Lane lane() {
    return request.operation().lane();
  }

  /// Whether the proposer's answer must contain the key's record.
  boolean needsRecord() {
    return request.operation() instanceof TransactionStep step ? step.needsRecord() : !isChange();
  }

  /// Whether the operation should give up its slots in [Admission].
  public boolean isSetAside() {
    return isSetAside.getAsBoolean();
  }

  void setAside() {
    setAsideWhile(() -> true);
  }

  /// Tells when the operation [is set aside][#isSetAside()].
  public void setAsideWhile(BooleanSupplier waits) {
    isSetAside = waits;
  }

  /// The proposer's answer; empty if the change has no result.
  public Optional<RegisterMessage.Applied> applied() {
    return Optional.ofNullable(applied);
  }

  /// Whether the client has its outcome.
  public boolean isAnswered() {
    return isAnswered;
  }

  /// When the client stops waiting.
  public Deadline deadline() {
    return topic.deadline();
  }

  /// The milliseconds until the deadline, but at least 1.
  long leftMillis(Now now) {
    return Math.max(1, deadline().leftNanos(now) / 1_000_000);
  }

  /// What a proposer is asked to do now, with the time that it may spend on it.
  Request requestAt(Now now) {
    if (withdrawal.isEmpty()) {
      return request.within(leftMillis(now));
    }
    long nanos = withdrawal.get().nanos() - now.nanos();
    return nanos > 0
        ? request.within(Math.ceilDiv(nanos, 1_000_000))
        : Request.of(withdrawal.get().substitute()).within(leftMillis(now));
  }

  /// Gives the client its outcome. Only the first call has an effect.
  public void answer(Outcome outcome, RegisterTurn turn) {
    if (!isAnswered) {
      isAnswered = true;
      open.remove(this);
      client.accept(outcome, turn);
    }
  }

  /// Ends the operation without a result: as unknown if it [may be applied][#mayBeApplied], and
  /// otherwise as not done.
  public void fail(Outcome.Reason reason, RegisterTurn turn) {
    answer(mayBeApplied ? new Outcome.Unknown(reason) : new Outcome.NotDone(reason), turn);
  }
}
