package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep.Commit;
import io.trefoil.core.operation.TransactionStep.Lock;
import io.trefoil.core.operation.TransactionStep.Release;
import io.trefoil.core.operation.Workspace;
import io.trefoil.core.register.protocol.RegisterMessage;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Transactions that, like scripts, show their keys, their size and their work only as they run.
class TransactionFunctionsTest extends TransactionScript {

  private static final Outcome RAN = new Outcome.Unchanged(Value.of(new byte[0]));

  /// A transaction that names one key.
  private record Body(Key key, boolean mayWrite, Consumer<Workspace> code)
      implements Operation.Transaction {
    @Override
    public SortedSet<Key> keys() {
      return new TreeSet<>(List.of(key));
    }

    @Override
    public boolean needsValue(Key any) {
      return true;
    }

    @Override
    public int size() {
      return 1;
    }

    @Override
    public int bytes() {
      return 0;
    }

    @Override
    public ChangeResult run(Workspace workspace) {
      code.accept(workspace);
      return new ChangeResult.Kept(Value.of(new byte[0]));
    }
  }

  @Test
  void aKeyThatIsFoundLaterIsLockedAndRead() {
    write(add(B, 7), ALL);

    assertEquals(RAN, ask(copy(B), ALL));

    assertEquals(List.of("7", "7"), balances(ALL));
  }

  @Test
  void aFoundKeyThatAnotherAttemptOfTheNodeHoldsIsWaitedFor() {
    network.ask(3, transaction(add(B, 7)));
    long copy = network.ask(3, copy(B));
    network.deliver(step(Release.class, B).negate());

    assertFalse(isLocked(A));
    assertEquals(RAN, await(copy, ALL));
    assertEquals(List.of("7", "7"), balances(ALL));
  }

  /// The first member of a group has run, and the second waits for a further key.
  @Test
  void aGroupThatMustYieldHalfwayRunsAgainAsAWhole() {
    write(add(B, 7), ALL);
    network.ask(3, transaction(delete(A)));
    long first = network.ask(3, transaction(add(A, 1), add(C, 1)));
    long second = network.ask(3, copy(B));
    network.deliver(step(Lock.class, B).negate());
    var lock = network.site(0).register(A).record().orElseThrow().lock().orElseThrow();

    network
        .site(3)
        .take(
            new Input.Heard<>(
                network.site(0).peer(), new RegisterMessage.Inquire(lock.owner(), true)));

    committed(await(first, ALL));
    assertEquals(RAN, await(second, ALL));
    assertEquals("1", text(ask(get(C), ALL)));
  }

  @Test
  void aReaderThatKeepsFindingKeysTakesLocksInTheEnd() {
    var batches = collect(RegisterMessage.Submit.class);

    Request chain =
        Request.of(
            new Body(
                A,
                false,
                workspace ->
                    keys(6).takeWhile(_ -> workspace.missing().isEmpty()).forEach(workspace::get)));

    assertEquals(RAN, ask(chain, ALL));
    assertEquals(7, batches.stream().filter(each -> each.lane() == Lane.LOCK).count());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void foundKeysCountTowardsTheLimitOfKeys(boolean mayWrite) {
    assertEquals(RAN, ask(reading(Operation.Transaction.MAX_SIZE - 1, mayWrite), ALL));
    assertEquals(TOO_LARGE, ask(reading(Operation.Transaction.MAX_SIZE, mayWrite), ALL));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void valuesCountTowardsTheLimitOfReadsEvenIfTheyAreNotReturned(boolean mayWrite) {
    keys(5).forEach(key -> write(put(key, Value.MAX_BYTES), ALL));

    assertEquals(RAN, ask(reading(4, mayWrite), ALL));
    assertEquals(TOO_LARGE, ask(reading(5, mayWrite), ALL));
    committed(
        ask(transaction(keys(5).map(TransactionScript::delete).toArray(Request[]::new)), ALL));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTransactionThatHasReadTooMuchAsksForNoFurtherKeys(boolean mayWrite) {
    List<Key> keys = keys(200).sorted().toList();
    keys.subList(0, 5).forEach(key -> write(put(key, Value.MAX_BYTES), ALL));
    var questions = collect(RegisterMessage.Ask.class);

    assertEquals(TOO_LARGE, ask(reading(keys.size(), mayWrite), ALL));

    assertTrue(questions.stream().noneMatch(each -> each.location().key().equals(keys.getLast())));
  }

  @Test
  void foundKeysThatDoNotFitIntoTheGroupWaitForTheNextAttempt() {
    lockFirst();
    var batches = collect(RegisterMessage.Submit.class);
    network.ask(3, transaction(delete(A)));
    network.ask(3, reading(Operation.Transaction.MAX_SIZE - 1, true));

    assertEquals(RAN, ask(copy(B), ALL));

    assertEquals(
        3,
        batches.stream().filter(each -> each.lane() == Lane.LOCK && each.key().equals(A)).count());
  }

  @Test
  void aGroupLeavesWritesThatDoNotFitIntoItsDecisionToTheNextAttempt() {
    lockFirst();
    var batches = collect(RegisterMessage.Submit.class);
    var value = Optional.of(Value.of(new byte[400_000]));
    List<Long> asked = keys(5).map(key -> network.ask(3, writing(key, key, _ -> value))).toList();

    asked.forEach(number -> assertEquals(RAN, await(number, ALL)));

    assertEquals(
        List.of(1, 2, 2),
        batches.stream()
            .map(batch -> batch.changes().getFirst().operation())
            .filter(Commit.class::isInstance)
            .map(commit -> ((Commit) commit).writes().size())
            .toList());
  }

  @Test
  void longFunctionsTakeTurnsWithOtherWork() {
    List<Long> asked =
        keys(3)
            .map(
                key ->
                    network.ask(3, new Body(key, true, workspace -> workspace.spend(20_000_000))))
            .toList();

    committed(ask(transfer(1), ALL));

    assertEquals(1, asked.stream().filter(network.outcomes::containsKey).count());
    asked.forEach(number -> assertEquals(RAN, await(number, ALL)));
  }

  @Test
  void aDefectIsAnnouncedAndLeavesNeitherAWriteNorALock() {
    var defect = new IllegalStateException("a defect");
    var body =
        new Body(
            A,
            true,
            workspace -> {
              workspace.put(A, Optional.of(Value.of(new byte[1])), 0);
              throw defect;
            });

    assertEquals(
        new Outcome.Invalid(ChangeResult.Cause.PROGRAM_FAILED), ask(Request.of(body), ALL));

    assertTrue(network.site(3).events.contains(new Event.ProgramFailed(defect)));
    assertFalse(isLocked(A));
    assertEquals(List.of(ABSENT, ABSENT), balances(ALL));
  }

  @Test
  void aBrokenInvariantStopsTheNode() {
    Request broken = Request.of(new Body(A, true, _ -> Check.that(false, "an invariant")));

    assertThrows(Check.Broken.class, () -> ask(broken, ALL));
  }

  private static Stream<Key> keys(int count) {
    return IntStream.range(0, count).mapToObj(i -> new Key("found" + i));
  }

  private static Request reading(int count, boolean mayWrite) {
    return Request.of(new Body(A, mayWrite, workspace -> keys(count).forEach(workspace::get)));
  }

  /// Copies a key to A.
  private static Request copy(Key from) {
    return writing(from, A, value -> value);
  }

  private static Request writing(Key from, Key to, UnaryOperator<Optional<Value>> change) {
    return Request.of(
        new Body(
            A,
            true,
            workspace -> {
              Optional<Value> value = workspace.get(from).flatMap(Record::value);
              if (workspace.missing().isEmpty()) {
                workspace.put(to, change.apply(value), 0);
              }
            }));
  }
}
