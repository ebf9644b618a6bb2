package io.trefoil.simulation.history;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.history.Identities.Contradiction;
import io.trefoil.simulation.history.SearchStep.Fit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Decides exactly whether a history is linearizable: whether each key has an order of its
/// operations that is consistent with real time and explains every answer.
/// - An operation with an unknown outcome or without an answer took effect at some time after its
///   request, however late, or never.
/// - An operation that was not done never takes effect.
/// - A refusal shows the current record, as a read does.
/// - Compare-and-set is checked by versions. The write behind a version is known from answers that
///   showed the version together with a value, or to the writer.
/// - An operation that was repeated under its Idempotency-Key took effect once, and every answer
///   tells the same outcome.
/// - A value that has expired counts as no value. The nodes' clocks may disagree about when that
///   is, but once the value is gone, it never returns.
/// - Keys are independent (Herlihy and Wing, 1990), so each is searched alone. Reads with
///   [Consistency#ONE] guarantee nothing and are left out.
public final class Linearizability {

  private Linearizability() {}

  /// Checks all keys.
  ///
  /// @return a report of the first key without such an order; empty if there is none
  /// @throws IllegalArgumentException if two writes of a key have the same value
  public static Optional<String> violation(History history) {
    for (Map.Entry<Key, List<ClientCall>> key : history.byKey().entrySet()) {
      Optional<String> violation = violation(key.getKey(), key.getValue(), 0);
      if (violation.isPresent()) {
        return violation;
      }
    }
    return Optional.empty();
  }

  /// Checks one key, and names it in the report.
  ///
  /// @param clockErrorMillis the largest difference between the clocks of two nodes
  public static Optional<String> violation(Key key, List<ClientCall> calls, long clockErrorMillis) {
    return violation(calls, clockErrorMillis).map(v -> "key " + key + " is not linearizable: " + v);
  }

  /// Checks one key whose values do not expire.
  ///
  /// @param calls the calls on it, in the order of their invocation
  public static Optional<String> violation(List<ClientCall> calls) {
    return violation(calls, 0);
  }

  private static Optional<String> violation(List<ClientCall> calls, long clockErrorMillis) {
    Optional<ClientCall> twofold =
        calls.stream().filter(call -> call.differing().isPresent()).findFirst();
    if (twofold.isPresent()) {
      Outcome other = twofold.get().differing().get().outcome();
      return Optional.of(
          "one operation has two outcomes, here and "
              + Wording.of(other)
              + ": "
              + twofold.get()
              + lines(calls));
    }
    try {
      var search = new Search(steps(calls, new Expiries(calls, clockErrorMillis)));
      return search.succeeds() ? Optional.empty() : Optional.of(report(calls, search.longest()));
    } catch (Contradiction contradiction) {
      return Optional.of(contradiction.getMessage() + lines(calls));
    }
  }

  private static List<SearchStep> steps(List<ClientCall> calls, Expiries expiries)
      throws Contradiction {
    var identities = new Identities(calls);
    var steps = new ArrayList<SearchStep>();
    for (int i = 0; i < calls.size(); i++) {
      step(calls.get(i), i + 1, identities)
          .map(step -> step.fitting(expiries.fit(step.call(), step.fits())))
          .ifPresent(steps::add);
    }
    return steps;
  }

  /// A call as a step of the search; empty if it constrains nothing.
  private static Optional<SearchStep> step(ClientCall call, int state, Identities identities) {
    int after = call.operation() instanceof Operation.Put ? state : 0;
    Fit condition = fit(condition(call.operation()), identities::possible);
    return switch (call.outcome().orElse(null)) {
      case Outcome.Found(var record) when isLinearizable(call) ->
          certain(call, shown(identities, record), SearchStep.KEPT);
      case Outcome.Found _, Outcome.Inspected _ -> Optional.empty();
      case Outcome.Done _ -> certain(call, condition, after);
      case Outcome.Refused(var current) -> {
        Fit holds = fit(condition(call.operation()), identities::known);
        yield certain(
            call,
            refusal(identities.states(current.map(Record::tombstone)), holds),
            SearchStep.KEPT);
      }
      case Outcome.NotDone _, Outcome.Invalid _ -> Optional.empty();
      case Outcome.Unknown _ -> optional(call, condition, after);
      case null -> optional(call, condition, after);
    };
  }

  /// The states in which a read shows this record. A listing tells only the version.
  private static Fit shown(Identities identities, Optional<Record> record) {
    return record.isPresent() && record.get().value().isEmpty()
        ? new Fit.OneOf(identities.states(record))
        : new Fit.Exactly(identities.state(record));
  }

  private static Optional<SearchStep> certain(ClientCall call, Fit fit, int after) {
    long returned = call.returned().orElseThrow().at().order();
    return Optional.of(new SearchStep(call, call.invoked().order(), returned, fit, after));
  }

  private static Optional<SearchStep> optional(ClientCall call, Fit fit, int after) {
    return isWrite(call.operation())
        ? Optional.of(new SearchStep(call, call.invoked().order(), SearchStep.NEVER, fit, after))
        : Optional.empty();
  }

  private static boolean isWrite(Operation operation) {
    return operation instanceof Operation.Put || operation instanceof Operation.Delete;
  }

  private static boolean isLinearizable(ClientCall call) {
    return !(call.operation() instanceof Operation.Get(var _, var consistency)
        && consistency == Consistency.ONE);
  }

  private static Fit refusal(BitSet shown, Fit condition) {
    var refused = new BitSet();
    shown.stream().filter(state -> !condition.holds(state)).forEach(refused::set);
    return refused.isEmpty() ? new Fit.Never() : new Fit.OneOf(refused);
  }

  private static Condition condition(Operation operation) {
    return switch (operation) {
      case Operation.Get _, Operation.Inspect _ -> new Condition.Always();
      case Operation.Change change -> change.condition();
    };
  }

  /// The states in which a condition holds.
  ///
  /// @param writes the states that a write with a version made
  private static Fit fit(Condition condition, Function<Version, BitSet> writes) {
    return switch (condition) {
      case Condition.Always() -> new Fit.Any();
      case Condition.Absent() -> new Fit.Exactly(0);
      case Condition.Present() -> new Fit.Present();
      case Condition.VersionIn(var versions) -> new Fit.OneOf(states(versions, writes));
    };
  }

  private static BitSet states(List<Version> versions, Function<Version, BitSet> writes) {
    var states = new BitSet();
    versions.forEach(version -> states.or(writes.apply(version)));
    return states;
  }

  private static String report(List<ClientCall> calls, List<SearchStep> longest) {
    var text = new StringBuilder("no order explains these operations:").append(lines(calls));
    text.append("\nthe longest order that can be explained:");
    longest.forEach(step -> text.append("\n  ").append(step.call()));
    return text.toString();
  }

  private static String lines(List<ClientCall> calls) {
    var text = new StringBuilder();
    calls.forEach(call -> text.append("\n  ").append(call));
    return text.toString();
  }
}
