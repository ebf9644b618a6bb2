package io.trefoil.simulation.history;

import io.trefoil.core.model.ChangeResult.Cause;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.redis.program.ProgramTransaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// One operation of one client, as the client saw it.
///
/// @param client the client's number
/// @param coordinator the number of the node that got the request, for readers of a report
/// @param operation the operation
/// @param ttlMillis how long after the request a written value expires; 0 for never
/// @param timeoutMillis how long the node may work on it
/// @param invoked the time of the request
/// @param returned the time and the outcome of the answer; empty if there was none, which means the
///   same as an unknown outcome
/// @param repeated the later answers, if the client repeated the request under its Idempotency-Key
public record ClientCall(
    int client,
    int coordinator,
    Operation operation,
    long ttlMillis,
    long timeoutMillis,
    CallTime invoked,
    Optional<Return> returned,
    List<Return> repeated) {

  /// The answer that a client got.
  public record Return(CallTime at, Outcome outcome) {}

  /// The outcome; empty if there was no answer.
  public Optional<Outcome> outcome() {
    return returned.map(Return::outcome);
  }

  /// Whether its answer tells of the key at some time between request and answer.
  boolean isCertain() {
    return switch (outcome().orElse(null)) {
      case Outcome.Found _,
          Outcome.Done _,
          Outcome.Unchanged _,
          Outcome.Refused _,
          Outcome.Transacted _ ->
          true;
      case Outcome.Invalid(var cause) ->
          cause != Cause.IDEMPOTENCY_KEY_REUSED && cause != Cause.RESERVED_KEY;
      case Outcome.Inspected _,
          Outcome.Listed _,
          Outcome.OfStore _,
          Outcome.NotDone _,
          Outcome.Unknown _ ->
          false;
      case null -> false;
    };
  }

  /// This call, or, for a read of one replica that found a value, the same call as if it had been
  /// made before all others. The value may be stale, but the key must have had it before the
  /// answer.
  ClientCall backdatedIfStale() {
    boolean mayBeStale =
        operation instanceof Operation.Get get
            && get.consistency() == Consistency.ONE
            && version().isPresent();
    return mayBeStale
        ? new ClientCall(
            client,
            coordinator,
            operation,
            ttlMillis,
            timeoutMillis,
            new CallTime(0, 0),
            returned,
            repeated)
        : this;
  }

  /// Whether it is a change that may take effect at any time after its request, or never.
  boolean isUnknown() {
    return (operation instanceof Operation.Change
            || operation instanceof Operation.Transaction transaction && transaction.mayWrite())
        && (returned.isEmpty() || returned.get().outcome() instanceof Outcome.Unknown);
  }

  /// The keys that it may read or write.
  Collection<Key> keys() {
    if (operation instanceof ProgramTransaction program
        && program.access() instanceof KnownKeys(var known)) {
      return known;
    }
    return operation instanceof Operation.Transaction transaction
        ? transaction.keys()
        : List.of(operation.key());
  }

  /// Whether it is a transaction in which some operation has failed.
  boolean isRolledBack() {
    return outcome().orElse(null) instanceof Outcome.Transacted(_, boolean isCommitted)
        && !isCommitted;
  }

  /// The operations of a transaction as calls of their own, or else just this call. An operation
  /// whose result the client was not told has an unknown outcome.
  List<ClientCall> parts() {
    return operation instanceof OperationList list
        ? IntStream.range(0, list.size()).mapToObj(i -> part(list.operations().get(i), i)).toList()
        : List.of(this);
  }

  private ClientCall part(Request part, int index) {
    Optional<Return> answer =
        returned.map(
            whole ->
                whole.outcome instanceof Outcome.Transacted(var parts, _)
                    ? new Return(whole.at, shown(part.operation(), parts.get(index)))
                    : whole);
    return new ClientCall(
        client,
        coordinator,
        part.operation(),
        part.ttlMillis(),
        timeoutMillis,
        invoked,
        answer,
        List.of());
  }

  /// A check shows only the version.
  private Outcome shown(Operation part, Outcome outcome) {
    return switch (outcome) {
      case Outcome.Found _ when isRolledBack() ->
          new Outcome.Unknown(new Outcome.Reason.Forgotten());
      case Outcome.Found(var record, _) when part instanceof Operation.Check ->
          new Outcome.Found(record.map(Record::version).map(Record::tombstone));
      case Outcome _ -> outcome;
    };
  }

  /// The lowest version of each key that its answer shows to have existed.
  Map<Key, Version> versions() {
    Map<Key, Version> versions = new LinkedHashMap<>();
    if (!isRolledBack()) {
      parts()
          .forEach(
              part ->
                  part.version()
                      .ifPresent(shown -> versions.putIfAbsent(part.operation.key(), shown)));
    }
    return versions;
  }

  /// The version in its answer.
  Optional<Version> version() {
    return outcome().flatMap(ClientCall::versionIn);
  }

  /// The version that an outcome tells its client; empty if it tells none.
  public static Optional<Version> versionIn(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Found(var record, _) -> record.map(Record::version);
      case Outcome.Refused(var current) -> current;
      case Outcome.Done done -> Optional.of(done.version());
      case Outcome.Inspected _,
          Outcome.Listed _,
          Outcome.OfStore _,
          Outcome.Unchanged _,
          Outcome.Transacted _,
          Outcome.Invalid _,
          Outcome.NotDone _,
          Outcome.Unknown _ ->
          Optional.empty();
    };
  }

  /// The same call without an answer that came at this time or later, and without repetitions.
  ClientCall asOf(CallTime time) {
    return with(returned.filter(answer -> answer.at.before(time)), List.of());
  }

  /// The same call with its answer.
  ClientCall returning(CallTime at, Outcome outcome) {
    return with(Optional.of(new Return(at, outcome)), repeated);
  }

  /// The same call with another answer to the same operation.
  ClientCall repeating(CallTime at, Outcome outcome) {
    var all = new ArrayList<>(repeated);
    all.add(new Return(at, outcome));
    return with(returned, List.copyOf(all));
  }

  private ClientCall with(Optional<Return> first, List<Return> later) {
    return new ClientCall(
        client, coordinator, operation, ttlMillis, timeoutMillis, invoked, first, later);
  }

  /// The first later answer that tells another outcome; empty if all agree.
  Optional<Return> differing() {
    return repeated.stream()
        .filter(other -> !isSame(returned.get().outcome(), other.outcome()))
        .findFirst();
  }

  private static boolean isSame(Outcome first, Outcome other) {
    return switch (first) {
      case Outcome.Done(Version version, _, var reply) ->
          other instanceof Outcome.Done same
              && same.version().equals(version)
              && same.reply().equals(reply);
      case Outcome.Transacted(var parts, _) ->
          other instanceof Outcome.Transacted(var same, _)
              && IntStream.range(0, parts.size()).allMatch(i -> isSame(parts.get(i), same.get(i)));
      case Outcome.Found _, Outcome.Refused _, Outcome.Unchanged _, Outcome.Invalid _ ->
          first.equals(other);
      case Outcome.Inspected _,
          Outcome.Listed _,
          Outcome.OfStore _,
          Outcome.NotDone _,
          Outcome.Unknown _ ->
          false;
    };
  }

  /// One line for a report: times in milliseconds, client, node, operation and outcome.
  @Override
  public String toString() {
    return "%10.3f .. %10s  client %d at node %d: %s -> %s"
        .formatted(
            invoked.nanos() / 1e6,
            returned.map(r -> "%.3f".formatted(r.at().nanos() / 1e6)).orElse("never"),
            client,
            coordinator,
            Wording.of(operation) + (ttlMillis == 0 ? "" : " for " + ttlMillis + " ms"),
            outcome().map(Wording::of).orElse("no answer"));
  }
}
