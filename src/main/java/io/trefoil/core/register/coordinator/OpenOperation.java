package io.trefoil.core.register.coordinator;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationKind;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.OperationInfo;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/// One operation that a coordinator has open: what it is, and how far it has come.
final class OpenOperation {

  /// Where the outcome goes.
  sealed interface Client {
    /// A client of this node.
    record Local(long number) implements Client {}

    /// Another coordinator, which delegated the operation.
    record Remote(Peer peer, RoundId roundId) implements Client {}

    /// Nowhere: this is a repair, which makes all voters hold the same.
    record None() implements Client {}

    /// This node itself, which goes on with the outcome.
    record Own(BiConsumer<Outcome, RegisterTurn> then) implements Client {}
  }

  /// The first accept of the operation's version that may have reached a replica. From then on the
  /// write may have happened. If it is proven that it did not, and the record is sent again, this
  /// still counts: a replica that accepted it may be copied later, until others are a quorum.
  ///
  /// @param ballot of the first accept
  /// @param at when it was sent
  /// @param voters the nodes it was sent to; a later epoch may have others
  record Attempt(Ballot ballot, Now at, ReplicaSet voters) {}

  final long number;
  final Client client;
  final Request request;
  final int partition;
  final long deadlineNanos;
  final long deadlineWallMillis;

  /// When the value that it writes expires, in milliseconds since 1970; 0 for never. It is computed
  /// once, so every record of one version has the same expiry.
  final long expiresAtMillis;

  Phase phase = new ChangePhase.Queued();
  Tally tally;
  int round;
  int repeats;

  /// The nodes that were asked in this round.
  List<NodeId> asked = List.of();

  /// When this round's question was first asked, on this node's monotonic clock.
  long askedNanos;

  int contentions;
  Ballot ballot = Ballot.ZERO;
  Ballot floor = Ballot.ZERO;

  /// Whether the ballot is far ahead of the clock. That happens if voters that are needed for a
  /// quorum have promised such a ballot. All voters must then allow the ballot, as they do for a
  /// repair.
  boolean isFarAhead;

  Optional<Version> version = Optional.empty();

  /// The attempt that must be resolved before the operation may be evaluated again.
  Optional<Attempt> attempt = Optional.empty();

  /// If the operation writes an earlier record again: the register that has it.
  Optional<Register> restored = Optional.empty();

  /// Whether an accept of the version was ever sent. It can still arrive, so a refusal must then
  /// write over it.
  boolean attempted;

  /// @param wallMillis the corrected wall clock
  OpenOperation(
      long number, Client client, Request request, int partition, Now now, long wallMillis) {
    this.number = number;
    this.client = client;
    this.request = request;
    this.partition = partition;
    this.deadlineNanos = now.nanos() + request.timeoutMillis() * 1_000_000;
    this.deadlineWallMillis = now.wallMillis() + request.timeoutMillis();
    this.expiresAtMillis = request.ttlMillis() == 0 ? 0 : wallMillis + request.ttlMillis();
  }

  Key key() {
    return request.operation().key();
  }

  OperationKind kind() {
    return request.operation().kind();
  }

  /// When it was opened, on this node's monotonic clock.
  long begunNanos() {
    return deadlineNanos - request.timeoutMillis() * 1_000_000;
  }

  /// Whether a client of this node has no answer yet.
  boolean isClientWaiting() {
    return client instanceof Client.Local && !phase.isClientAnswered();
  }

  /// Whether it only makes all voters hold the same.
  boolean isRepair() {
    return client instanceof Client.None;
  }

  /// Whether it changes nothing. The outcome of a read is never unknown.
  boolean isRead() {
    return switch (request.operation()) {
      case Operation.Get _, Operation.Inspect _ -> true;
      case Operation.Put _, Operation.Delete _ -> false;
    };
  }

  /// Whether the client's time is over. A machine can be suspended with its monotonic clock, so the
  /// wall clock counts too.
  boolean isOver(Now now) {
    return now.nanos() >= deadlineNanos || now.wallMillis() > deadlineWallMillis;
  }

  /// Whether its outcome is stored, for when it is repeated.
  boolean isRemembered() {
    return request.idempotency() != 0 && !isRead();
  }

  /// The size of the value that the question of this round carries, in bytes.
  int questionBytes() {
    return phase.delegate().isPresent() ? request.operation().valueBytes() : phase.valueBytes();
  }

  /// The time until the deadline, at least 0.
  Duration left(Now now) {
    return Duration.ofNanos(Math.max(0, deadlineNanos - now.nanos()));
  }

  /// The same request with the time that is left as its timeout.
  Request rest(Now now) {
    return request.within(Math.max(1, left(now).toMillis()));
  }

  /// What a prepare tells the replicas about the operation.
  OperationInfo info() {
    Condition condition =
        switch (request.operation()) {
          case Operation.Get _ -> new Condition.Present();
          case Operation.Inspect _ -> new Condition.Always();
          case Operation.Put put -> put.condition();
          case Operation.Delete delete -> delete.condition();
        };
    OperationKind told = isRepair() || isFarAhead ? OperationKind.REPAIR : kind();
    return new OperationInfo(told, condition, version.orElseThrow());
  }

  /// The outcome of a write that a quorum accepted.
  Outcome done() {
    return new Outcome.Done(version.orElseThrow(), tally.granted().size());
  }

  /// The outcome if no quorum answered in time. It is unknown if an accept of the version may have
  /// been sent, by this node or by the one that the operation was delegated to.
  Outcome unfinished() {
    boolean mayHaveBeenSent = attempted || phase.delegate().isPresent();
    return mayHaveBeenSent && !isRead()
        ? new Outcome.Unknown(phase.obstacle(this))
        : new Outcome.NotDone(phase.obstacle(this));
  }

  RoundId roundId() {
    return new RoundId(number, round);
  }

  KeyLocation location() {
    return new KeyLocation(key(), partition, tally.voters().epoch());
  }

  /// Notes that an accept of the operation's own version is about to be sent to these voters.
  void attempting(ReplicaSet voters, Now now) {
    attempted = true;
    if (attempt.isEmpty()) {
      attempt = Optional.of(new Attempt(ballot, now, voters));
    }
  }
}
