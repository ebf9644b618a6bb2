package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Recall;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Changes whose function is a program. Node 0 proposes.
class CallsTest extends RegisterScript {
  private static final int[] ALL = {3, 0, 1, 2, 4, 5};
  private static final int LARGEST = Operation.Call.MAX_BYTES;
  private static final long MILLI = 1_000_000;

  /// WATCH must notice a transaction that creates a key and deletes it again.
  @Test
  void aCallThatEndsWithoutAValueWritesATombstone() {
    Version version = write(call("delete", 0), ALL);
    assertEquals(Record.tombstone(version), stored().record().orElseThrow());
  }

  @Test
  void aCallThatWritesNothingMakesNoVersionAndNoChangeForWatchers() {
    assertInstanceOf(Outcome.Unchanged.class, ask(call("keep", 0), ALL));
    assertEquals(List.of(), network.machine(0).takeChanges());
    Version version = write(call("count", 0), ALL);
    assertEquals(1, network.machine(0).takeChanges().size());
    assertEquals(new Outcome.Unchanged(Value.of(new byte[1])), ask(call("keep", 0), ALL));
    assertEquals(version, stored().record().orElseThrow().version());
    assertEquals(List.of(), network.machine(0).takeChanges());
  }

  @Test
  void aCallThatFailsOrPassesALimitWritesNothingAndTouchesNoOther() {
    var huge = Request.of(new Operation.Call(KEY, new byte[LARGEST + 1], new Condition.Always()));
    List<Long> asked =
        Stream.of(
                call("count", 0),
                call("nonsense", 0),
                call("recurse", 0),
                replying(LARGEST + 1),
                once(replying(DedupState.SHORT_REPLY_BYTES + 1)),
                call("fill", Value.MAX_BYTES + 1),
                huge,
                ToyInterpreter.call(new Key(IdempotencyRow.PREFIX + "a"), "count", 0, 1, 1),
                call("count", 0))
            .map(each -> network.ask(3, each))
            .toList();
    network.settle();
    assertEquals(
        List.of(
            "Done",
            "PROGRAM_FAILED",
            "PROGRAM_FAILED",
            "REPLY_TOO_LARGE",
            "REPLY_TOO_LARGE",
            "TOO_LARGE",
            "PROGRAM_TOO_LARGE",
            "RESERVED_KEY",
            "Done"),
        words(asked));
    assertEquals("2", read(1, 2));
    assertEquals(2, network.events.stream().filter(Event.ProgramFailed.class::isInstance).count());
  }

  @Test
  void aBrokenInvariantInAProgramStopsTheNode() {
    assertThrows(Check.Broken.class, () -> ask(call("break", 0), ALL));
  }

  @Test
  void fullDisksStopOnlyCallsThatWriteAValue() {
    write(call("count", 0), ALL);
    network.areDisksFull = true;
    assertEquals(
        new Outcome.NotDone(new Outcome.Reason.DiskFull(ids(0, 1, 2))),
        ask(once(call("count", 0)), ALL));
    assertInstanceOf(Outcome.Unchanged.class, ask(call("keep", 0), ALL));
    write(call("delete", 0), ALL);
    network.areDisksFull = false;
    write(once(call("count", 0)), ALL);
    assertEquals("1", read(1, 2));
  }

  @Test
  void withoutTheTimeOnlyCallsThatDoNotDependOnItAreDone() {
    write(call("for", 60_000), ALL);
    network.site(0).clock.mapAdopted(ids(0, 1, 2));
    var notDone = new Outcome.NotDone(new Outcome.Reason.TimeUnknown());
    assertEquals(notDone, ask(call("for", 1_000), ALL));
    assertEquals(notDone, ask(call("until", RegisterNetwork.WALL_MILLIS - 1), ALL));
    write(call("count", 0), ALL);
    assertEquals("2", read(1, 2));
  }

  @Test
  void theLastExpiryIsNeverReached() {
    write(call("until", Long.MAX_VALUE), ALL);
    network.run(3 * COLLECTION_MILLIS);
    long before = network.now().wallMillis();
    var found = (Outcome.Found) ask(GET, ALL);
    assertEquals(Long.MAX_VALUE, found.record().orElseThrow().expiresAtMillis());
    assertEquals(before, found.wallMillis());
  }

  @Test
  void anExpiryInThePastOrAfterAMillisecondLeavesNothing() {
    for (Request ending : List.of(call("until", -1), call("for", 0), call("for", 1))) {
      write(call("count", 0), ALL);
      write(ending, ALL);
      network.run(3 * COLLECTION_MILLIS);
      assertEquals(List.of(), network.site(1).keys());
    }
  }

  @Test
  void theLargestRepliesOfManyCoordinatorsTakeTurnsAndLeaveTheDisks() {
    List<Accept> accepts = collect(Accept.class);
    List<Long> asked =
        IntStream.range(0, 3 * NODES)
            .mapToObj(i -> network.ask(i % NODES, replying(LARGEST)))
            .toList();
    network.run(500, connect(ALL));
    asked.forEach(each -> assertEquals(LARGEST, network.outcomes.get(each).replyBytes()));
    assertEquals(
        LARGEST,
        accepts.stream()
            .mapToInt(each -> each.proposal().dedupState().replyBytes())
            .max()
            .orElseThrow());
    assertEquals(0, stored().dedupState().replyBytes());
    assertEquals("18", read(1, 2));
  }

  @Test
  void aLargeReplyOutlivesItsProposerAndItsBatchIsNotAppliedAgainAfterItsRelease() {
    Held batch = submit(replying(LARGEST), 3);
    network.packets.addAll(batch.packets());
    network.run(5, packet -> RegisterNetwork.to(packet) != 3);
    assertEquals(LARGEST, await(batch.number(), 3, 1, 2).replyBytes());
    assertEquals(0, stored().dedupState().replyBytes());
    network.packets.addAll(batch.packets());
    network.run(500, connect(ALL));
    assertEquals("1", read(1, 2));
  }

  @Test
  void aReplyThatIsNeverReleasedHoldsUpOnlyLargeOnesAndOnlyUntilItsDeadline() {
    isLost = packet -> packet.message() instanceof Submit batch && batch.isRelease();
    write(replying(LARGEST).within(300), ALL);
    long large = network.ask(4, replying(LARGEST));
    write(call("count", 0), 5, 0, 1, 2, 4);
    assertFalse(network.outcomes.containsKey(large));
    assertEquals(LARGEST, await(large, ALL).replyBytes());

    network.run(70_000);
    assertTrue(stored().dedupState().replyBytes() >= LARGEST);
    network.site(0).ask(machine -> machine.read(0, List.of(new StoredRegister(KEY, stored()))));
    network.run(2_000);
    assertEquals(0, stored().dedupState().replyBytes());
    assertEquals("3", read(1, 2));
  }

  @Test
  void longProgramsOnOneKeyAreSpreadOverTimeAndKeepTheirOrder() {
    List<Long> asked =
        IntStream.range(0, 90)
            .mapToObj(_ -> network.ask(3, ToyInterpreter.call(KEY, "count", 0, 1, 4 * MILLI)))
            .toList();
    network.settle();
    assertTrue(network.interpreter.work < 20 * MILLI, network.interpreter.work + " at once");
    network.run(2_000);
    List<Version> versions =
        asked.stream().map(each -> ((Outcome.Done) network.outcomes.get(each)).version()).toList();
    assertEquals(versions.stream().sorted().toList(), versions);
    assertEquals("90", read(1, 2));
  }

  @Test
  void longProgramsOnManyKeysGetAShareOfTheTimeAndHoldUpNoQuickOne() {
    List<Long> asked =
        IntStream.range(0, 90)
            .mapToObj(
                i ->
                    network.ask(0, ToyInterpreter.call(new Key("k" + i), "keep", 0, 1, 50 * MILLI)))
            .toList();
    network.run(1_000);
    assertTrue(network.interpreter.work < 600 * MILLI, network.interpreter.work + " in a second");
    long quick = network.ask(3, ToyInterpreter.call(new Key("k89"), "count", 0, 1, 1));
    network.settle();
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(quick));
    network.run(1_500);
    assertEquals(Collections.nCopies(15, "Unchanged"), words(asked.subList(0, 15)));
    assertEquals(
        new Outcome.NotDone(new Outcome.Reason.Overloaded()),
        network.outcomes.get(asked.getLast()));
    long later = network.ask(3, ToyInterpreter.call(KEY, "count", 0, 1, 50 * MILLI));
    network.settle();
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(later));
  }

  @Test
  void aProgramThatOutlastsItsEstimateIsFollowedByALongerRest() {
    Request slow = ToyInterpreter.call(KEY, "count", 0, 1, 10 * MILLI);
    network.ask(0, slow);
    network.settle();
    network.skip(200);
    long next = network.ask(0, slow);
    network.run(300);
    assertFalse(network.outcomes.containsKey(next));
    network.run(200);
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(next));
  }

  /// Node 1 prepares while node 0 asks the idempotency table. So node 0 runs the program, cannot
  /// accept the result, prepares, and must run it again.
  @Test
  void aRoundThatHasToEvaluateAgainKeepsItsTurnForLongPrograms() {
    count(100);
    long slow = network.ask(3, once(ToyInterpreter.call(KEY, "count", 0, 1, 300 * MILLI), 777));
    network.run(1, packet -> !(packet.message() instanceof Recall));
    hold(put("rival"), 1, 0);

    network.run(300, connect(3, 0, 2));

    assertInstanceOf(Outcome.Done.class, network.outcomes.get(slow));
    assertTrue(network.interpreter.work >= 600 * MILLI, "it has run twice");
  }

  private Register stored() {
    return network.site(1).register(KEY);
  }

  private List<String> words(List<Long> asked) {
    return asked.stream()
        .map(network.outcomes::get)
        .map(
            each ->
                each instanceof Outcome.Invalid(var cause)
                    ? cause.name()
                    : each.getClass().getSimpleName())
        .toList();
  }

  private static Request call(String verb, long number) {
    return ToyInterpreter.call(KEY, verb, number, 1, 1);
  }

  private static Request replying(int bytes) {
    return ToyInterpreter.call(KEY, "count", 0, bytes, 1);
  }
}
