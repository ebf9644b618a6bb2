package io.trefoil.simulation.history;

import io.trefoil.core.model.ChangeResult.Cause;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.redis.program.ProgramCodec;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// How one key behaves if calls come one at a time: the sequential specification. It calls neither
/// the store's functions nor its conditions, so that it does not share their mistakes. Only
/// programs are the real ones: other tests compare those with Redis.
///
/// @param clockErrorMillis the largest difference between the clocks of two nodes
record KeyModel(long clockErrorMillis) {

  static final String SUM_TYPE = "text/plain";

  private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]+");
  private static final int MAX_NUMBER_LENGTH = 100;

  /// What a function does.
  private sealed interface Result {}

  private record Changed(KeyState next, Optional<Value> reply) implements Result {

    Changed(KeyState next) {
      this(next, Optional.empty());
    }
  }

  private record Replied(Value reply) implements Result {}

  private record Failed(Cause cause) implements Result {}

  /// The states in which a call can find a key, whose value may have expired.
  List<KeyState> foundBy(ClientCall call, KeyState state) {
    var next = new ArrayList<KeyState>(2);
    if (!state.expiry().mustBeOverFor(call)) {
      next.add(state);
    }
    if (state.expiry().mayBeOverFor(call)) {
      next.add(state.absent());
    }
    return next;
  }

  /// The states that a call can leave behind; none if it cannot have ended as it did. A call with
  /// an unknown outcome is taken as done.
  List<KeyState> after(ClientCall call, KeyState state) {
    Outcome outcome = call.outcome().orElse(null);
    Condition condition =
        switch (call.operation()) {
          case Operation.Change change -> change.condition();
          case Operation.Check check -> check.condition();
          case Operation _ -> new Condition.Always();
        };
    if (outcome instanceof Outcome.Found(var record, _)) {
      return state.showing(record).map(shown -> meeting(condition, shown)).orElse(List.of());
    }

    if (outcome instanceof Outcome.Refused(var current)) {
      return state
          .showing(current.map(Record::tombstone))
          .filter(shown -> meeting(condition, shown).isEmpty())
          .map(List::of)
          .orElse(List.of());
    }
    if (!(call.operation() instanceof Operation.Change)) {
      return meeting(condition, state);
    }
    var next = new ArrayList<KeyState>(1);
    for (KeyState met : meeting(condition, state)) {
      ending(call, met, apply(call, met)).ifPresent(next::add);
    }
    return next;
  }

  /// The ways in which a state can meet a condition.
  private static List<KeyState> meeting(Condition condition, KeyState state) {
    return switch (condition) {
      case Condition.Always() -> List.of(state);
      case Condition.Absent() -> state.value().isEmpty() ? List.of(state) : List.of();
      case Condition.Present() -> state.value().isPresent() ? List.of(state) : List.of();
      case Condition.VersionIn(var versions) ->
          versions.stream().map(state::named).flatMap(Optional::stream).toList();
    };
  }

  /// The state after a result; empty if the client was told another.
  private static Optional<KeyState> ending(ClientCall call, KeyState before, Result result) {
    Outcome outcome = call.outcome().orElse(null);
    return switch (result) {
      case Replied(var reply) ->
          Optional.of(before).filter(_ -> new Outcome.Unchanged(reply).equals(outcome));
      case Failed(var cause) ->
          Optional.of(before).filter(_ -> new Outcome.Invalid(cause).equals(outcome));
      case Changed(var next, var reply) when outcome instanceof Outcome.Done done ->
          next.risingTo(done.version()).filter(_ -> reply.equals(done.reply()));
      case Changed(var next, _) -> Optional.of(next).filter(_ -> call.isUnknown());
    };
  }

  private Result apply(ClientCall call, KeyState state) {
    ExpiryWindow asked = ExpiryWindow.of(call, call.ttlMillis(), clockErrorMillis);
    return switch ((Operation.Change) call.operation()) {
      case TransactionStep _ -> throw new IllegalArgumentException("no client sends " + call);
      case Operation.Call made -> run(ProgramCodec.program(made.program()), call, state);
      case Operation.Put put -> new Changed(state.holding(put.value(), asked));
      case Operation.Delete _ -> new Changed(state.absent());
      case Operation.Expire _ ->
          new Changed(state.value().map(value -> state.holding(value, asked)).orElse(state));
      case Operation.Add add -> add(add, state, state.value().isEmpty() ? asked : state.expiry());
    };
  }

  private Result run(ProgramCodec.OnKey made, ClientCall call, KeyState state) {
    var programs =
        new ProgramModel(
            clockErrorMillis, call, Collections.singletonMap(call.operation().key(), state));
    Value reply = programs.run(made.program());
    return programs.written().isEmpty()
        ? new Replied(reply)
        : new Changed(programs.written().get(call.operation().key()), Optional.of(reply));
  }

  private static Result add(Operation.Add add, KeyState state, ExpiryWindow expiry) {
    Optional<BigInteger> number =
        state.value().map(KeyModel::number).orElse(Optional.of(BigInteger.ZERO));
    if (number.isEmpty()) {
      return new Failed(Cause.NOT_A_NUMBER);
    }
    BigInteger sum = number.get().add(BigInteger.valueOf(add.amount()));
    if (sum.bitLength() >= Long.SIZE) {
      return new Failed(Cause.OVERFLOW);
    }
    if (sum.longValue() < add.min() || sum.longValue() > add.max()) {
      return new Failed(Cause.OUT_OF_BOUNDS);
    }
    byte[] digits = sum.toString().getBytes(StandardCharsets.US_ASCII);
    if (digits.length > add.maxBytes()) {
      return new Failed(Cause.TOO_LARGE);
    }
    return new Changed(
        state.holding(new Value(digits, SUM_TYPE), expiry), Optional.of(Value.of(digits)));
  }

  private static Optional<BigInteger> number(Value value) {
    return Optional.of(new String(value.bytes(), StandardCharsets.US_ASCII).strip())
        .filter(text -> value.bytes().length <= MAX_NUMBER_LENGTH && NUMBER.matcher(text).matches())
        .map(BigInteger::new)
        .filter(number -> number.bitLength() < Long.SIZE);
  }
}
