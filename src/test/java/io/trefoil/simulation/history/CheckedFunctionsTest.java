package io.trefoil.simulation.history;

import static io.trefoil.simulation.history.HistoryScript.KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.trefoil.core.model.ChangeResult.Cause;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.simulation.workload.RedisCalls;
import io.trefoil.wire.proto.RedisProto;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The checker accepts the right results of functions, and no others.
class CheckedFunctionsTest {

  private static final long SECOND = 1_000_000_000;
  private static final Operation READ = new Operation.Get(KEY, Consistency.LINEARIZABLE);
  private static final Operation ADD = new Operation.Add(KEY, 1, 20, new Condition.Always());

  private final HistoryScript on = new HistoryScript();

  @ParameterizedTest
  @CsvSource({"1, 11, true", "1, 10, false", "1, 21, false", "11, 10, false"})
  void concurrentAddsCountOnceInTheOrderOfTheirVersions(long first, long second, boolean isRight) {
    int ten = on.add(10);
    on.summed(on.add(1), first).summed(ten, second);
    assertVerdict(isRight);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 2, true",
    "11, 112, true",
    "1, 112, true",
    "21, 22, false",
    "11, 22, false",
    "11, 2, false",
    "1, 1002, false"
  })
  void anUnknownAddCountsOnceOrNever(long first, long second, boolean isRight) {
    on.unknown(on.add(10)).unknown(on.add(100)).notDone(on.add(1_000));
    on.summed(on.add(1), first).summed(on.add(1), second);
    assertVerdict(isRight);
  }

  @ParameterizedTest
  @CsvSource({
    "a, NOT_A_NUMBER, true",
    "1, NOT_A_NUMBER, false",
    "a, OVERFLOW, false",
    "9223372036854775807, OVERFLOW, true",
    "9223372036854775806, OVERFLOW, false",
    "9223372036854775808, NOT_A_NUMBER, true",
    "99, TOO_LARGE, true",
    "98, TOO_LARGE, false"
  })
  void anInvalidAddNamesItsTrueCauseAndChangesNothing(String held, Cause cause, boolean isRight) {
    on.done(on.put(held));
    on.end(
        on.ask(new Operation.Add(KEY, 1, 2, new Condition.Always())), new Outcome.Invalid(cause));
    on.found(on.read(), held);
    assertVerdict(isRight);
  }

  @Test
  void aRepeatMustTellTheSameSum() {
    int add = on.add(1);
    on.summed(add, 1).history().answer(add, on.sum(add, 1), 0);
    assertVerdict(true);
    on.history().answer(add, on.sum(add, 2), 0);
    assertVerdict(false);
  }

  @Test
  void aRepeatOfWhatWasDoneIsNotInvalid() {
    int add = on.add(1);
    on.summed(add, 1).history().answer(add, new Outcome.Invalid(Cause.OVERFLOW), 0);
    assertVerdict(false);
  }

  @ParameterizedTest
  @CsvSource({"9, 3, true", "9, 1, false", "11, 1, true", "11, 3, false"})
  void onlyTheAddThatCreatesAKeySetsItsExpiry(long second, long sum, boolean isRight) {
    at(0, ADD, 10, on.sum(0, 1));
    at(5, ADD, 10, on.sum(1, 2));
    at(second, ADD, 10, on.sum(2, sum));
    assertVerdict(isRight);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 2, true",
    "0, 1, false",
    "30, 2, true",
    "30, 1, false",
    "12, 1, true",
    "12, 2, false"
  })
  void aNewExpiryReplacesTheOldOneAndKeepsTheValue(long ttl, long sum, boolean isRight) {
    at(0, ADD, 10, on.sum(0, 1));
    at(
        5,
        new Operation.Expire(KEY, new Condition.Present()),
        ttl,
        new Outcome.Done(on.version("renewed"), 2));
    at(20, ADD, 0, on.sum(2, sum));
    assertVerdict(isRight);
  }

  @ParameterizedTest
  @CsvSource({"10000, true", "10001, false", "0, false"})
  void readsShowTheSameExpiryAfterAnAdd(long shownMillis, boolean isRight) {
    at(0, ADD, 10, on.sum(1, 1));
    at(1, READ, 0, found(1, 10_000));
    at(2, ADD, 0, on.sum(2, 2));
    at(3, READ, 0, found(2, shownMillis));
    assertVerdict(isRight);
  }

  @ParameterizedTest
  @CsvSource({"16, true", "18, false"})
  void anUnknownExpiryMayBeginUntilItsTimeoutIsOver(long second, boolean isRight) {
    at(0, ADD, 0, on.sum(0, 1));
    at(
        5,
        new Operation.Expire(KEY, new Condition.Present()),
        10,
        new Outcome.Unknown(new Outcome.Reason.TimedOut()));
    at(second, READ, 0, found(1, 17_000));
    assertVerdict(isRight);
  }

  @ParameterizedTest
  @CsvSource({
    "INCR, :1, :2, true",
    "INCR, :1, :1, false",
    "INCR, :1, :3, false",
    "RPUSH a, :1, :2, true",
    "RPUSH a, :1, :3, false",
    "HSET a b, :1, :0, true",
    "HSET a b, :1, :1, false"
  })
  void aCommandIsNeitherLostNorDoneTwice(
      String command, String first, String second, boolean isRight) {
    at(0, redis(command), 0, done("first", first));
    at(1, redis(command), 0, done("second", second));
    assertVerdict(isRight);
  }

  @ParameterizedTest
  @CsvSource({"9, false, true", "9, true, false", "11, true, true", "11, false, false"})
  void aLockIsTakenAgainOnlyAfterItsTime(long second, boolean isTaken, boolean isRight) {
    at(0, redis("SET 1 NX PX 10000"), 0, done("first", "+OK"));
    at(1, redis("INCR"), 0, done("second", ":2"));
    at(
        second,
        redis("SET b NX"),
        0,
        isTaken ? done("third", "+OK") : new Outcome.Unchanged(reply("$-1")));
    assertVerdict(isRight);
  }

  @ParameterizedTest
  @CsvSource({"second, true", "first, false"})
  void aTransactionRunsOnlyOnTheVersionThatWasWatched(String watched, boolean isRight) {
    at(0, redis("SET 1"), 0, done("first", "+OK"));
    at(1, redis("SET 1"), 0, done("second", "+OK"));
    at(
        2,
        RedisCalls.of(KEY, new Condition.VersionIn(List.of(on.version(watched))), "INCR"),
        0,
        done("third", ":2"));
    assertVerdict(isRight);
  }

  private static Operation redis(String command) {
    return RedisCalls.of(KEY, new Condition.Always(), command);
  }

  private Outcome done(String version, String line) {
    return new Outcome.Done(on.version(version), 2, Optional.of(reply(line)));
  }

  private static Value reply(String line) {
    return Value.of(
        RedisProto.ByteStrings.newBuilder()
            .addItems(ByteString.copyFromUtf8(line + "\r\n"))
            .build()
            .toByteArray());
  }

  private Outcome found(int sum, long expiresAtMillis) {
    var value = new Value(HistoryScript.value(Integer.toString(sum)).bytes(), "text/plain");
    return new Outcome.Found(
        Optional.of(new Record(on.version("sum " + sum), Optional.of(value), expiresAtMillis)));
  }

  private void at(long second, Operation operation, long ttlSeconds, Outcome outcome) {
    int call =
        on.history()
            .invoke(0, 0, Request.of(operation).expiringAfter(ttlSeconds * 1_000), second * SECOND);
    on.history().complete(call, outcome, second * SECOND);
  }

  private void assertVerdict(boolean isRight) {
    Optional<String> violation = on.violation();
    assertEquals(isRight, violation.isEmpty(), violation.orElse("accepted"));
  }
}
