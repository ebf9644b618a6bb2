package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import jakarta.ws.rs.GET;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Changes of one key that share a batch or a round. Node 0 proposes.
class BatchesTest extends RegisterScript {
  @Test
  void changesTakeEffectInTheirOrder() {
    assertEquals(
        List.of("done", "6", "done", "refused", "2", "done", "10"),
        words(inOneBatch(put("5"), add(1), DELETE, DELETE, add(2), put("7"), add(3))));
    assertEquals("10", read(1, 2));
  }

  @Test
  void anInvalidChangeTouchesNoOther() {
    Request oneDigit = Request.of(new Operation.Add(KEY, 9, 1, new Condition.Always()));
    assertEquals(
        List.of("done", "NOT_A_NUMBER", "done", "OVERFLOW", "TOO_LARGE", "2"),
        words(inOneBatch(put("x"), add(1), put("1"), add(Long.MAX_VALUE), oneDigit, add(1))));
    assertEquals("2", read(1, 2));
  }

  @Test
  void anAdditionSetsTheExpiryOnlyWhenItCreatesTheKey() {
    inOneBatch(add(1).expiringAfter(1_000), add(1).expiringAfter(9_000), add(1));
    assertEquals(RegisterNetwork.WALL_MILLIS + 1_000, record().expiresAtMillis());
    network.run(1_000);
    assertEquals("1", word(ask(add(1), 3, 0, 1, 2)));
    assertEquals(0, record().expiresAtMillis());
  }

  @Test
  void anExpiryIsChangedAndRemovedWithoutTheValue() {
    Request expire = Request.of(new Operation.Expire(KEY, new Condition.Present()));
    assertEquals(
        List.of("refused", "done", "done", "2"),
        words(inOneBatch(expire, put("1"), expire.expiringAfter(500), add(1))));
    assertEquals(RegisterNetwork.WALL_MILLIS + 500, record().expiresAtMillis());
    write(expire, 3, 0, 1, 2);
    network.run(1_000);
    assertEquals("2", read(1, 2));
  }

  @Test
  void moreClientsMakeLargerRounds() {
    List<Accept> accepts = collect(Accept.class);
    List<Long> asked =
        IntStream.range(0, 300).mapToObj(i -> network.ask(i % NODES, add(1))).toList();
    network.deliver(connect(0, 1, 2, 3, 4, 5));
    assertEquals(
        300, asked.stream().map(network.outcomes::get).map(BatchesTest::word).distinct().count());
    assertTrue(accepts.size() <= 3 * 5, accepts.size() + " accepts");
    assertEquals("300", read(1, 2));
  }

  @Test
  void versionsRiseInARoundWithASlowerProposerAndAfterADeletion() {
    List<Version> versions = new ArrayList<>();
    inOneBatch(put("a"), DELETE, put("b"))
        .forEach(done -> versions.add(((Outcome.Done) done).version()));
    setClocks(-1_900, 1);
    versions.add(write(put("c"), 1, 2));
    versions.add(write(DELETE, 0, 1, 2));
    network.run(2 * COLLECTION_MILLIS);
    assertEquals(List.of(), network.site(1).keys());
    setClocks(-60_000, 1, 2);
    versions.add(write(put("d"), 1, 2));
    assertEquals(versions.stream().distinct().sorted().toList(), versions);
  }

  /// The batch is on its way for longer than its second client waits.
  @Test
  void aBatchEndsBeforeAChangeWhoseTimeIsOverAndTheRestFollows() {
    List<Long> asked = nextBatch(add(1), add(10).within(20), add(100));
    network.pass(30);
    network.settle();
    assertEquals(List.of("1", "Unknown", "101"), words(outcomes(asked)));
    assertEquals("101", read(1, 2));
  }

  /// The batch is repeated without any change, because the first client has gone.
  @Test
  void theReceiptTellsTheResultsOfABatchThatIsRepeatedInPart() {
    List<Long> asked = nextBatch(add(1).within(20), add(10));
    network.run(30, packet -> to(packet) != 3);
    network.run(500);
    assertEquals(List.of("Unknown", "11"), words(outcomes(asked)));
    assertEquals("11", read(1, 2));
  }

  @Test
  void aChangeWhoseTimeEndsWhileItWaitsForTheNextBatchIsNotDone() {
    long first = network.ask(3, add(1));
    long second = network.ask(3, add(10).within(20));
    network.pass(30);
    network.settle();
    assertEquals(List.of("1", "NotDone"), words(outcomes(List.of(first, second))));
    assertEquals("1", read(1, 2));
  }

  @Test
  void aBatchThatComesTooLateIsNotApplied() {
    Held late = submit(put("a").within(50), 3);
    network.run(100);
    late.packets().forEach(network::deliver);
    network.run(100);
    assertEquals(ABSENT, read(0, 1, 2));
  }

  /// What is left of the client's time is over before the voters can be reached.
  @Test
  void aBatchEndsWithItsClientsTimeHoweverLateItCame() {
    Held late = submit(put("a").within(1_000), 3);
    network.site(3).crash();
    network.run(900);
    late.packets().forEach(network::deliver);
    network.run(200, _ -> false);
    network.run(1_000);
    assertEquals(ABSENT, read(0, 1, 2));
  }

  @Test
  void aDuplicateOfABatchIsNotAppliedAfterRestartsAndLaterBatches() {
    Held batch = submit(add(1), 3);
    release(batch, 3, 0, 1, 2);
    IntStream.range(0, NODES).forEach(node -> network.site(node).start());
    batch.packets().forEach(network::deliver);
    write(add(10), 3, 0, 1, 2);
    batch.packets().forEach(network::deliver);
    network.settle();
    assertEquals("11", read(1, 2));
  }

  @Test
  void aReadOfABusyKeySeesTheChangesBeforeIt() {
    assertEquals("a", text(inOneBatch(put("a"), GET).getLast()));
  }

  @Test
  void aChangeThatChangesNothingIsNoEventForWatchers() {
    assertEquals(0, loggedChanges(DELETE));
    assertEquals(1, loggedChanges(once(put("a"))));
    assertEquals(0, loggedChanges(once(put("a"))));
    assertEquals(0, loggedChanges(put("b", new Condition.Absent())));
    assertEquals(0, loggedChanges(add(1)));
    assertEquals(1, loggedChanges(DELETE));
  }

  @Test
  void onlyTheChangeThatAsksForItWaitsForAllVoters() {
    List<Long> asked =
        nextBatch(new Request(add(1).operation(), Request.Ack.ALL, 0, 2_000), add(1));
    network.site(2).diskHangs = true;
    network.run(100);
    assertNull(network.outcomes.get(asked.getFirst()));
    assertEquals("2", word(network.outcomes.get(asked.getLast())));
    network.site(2).diskHangs = false;
    var done = assertInstanceOf(Outcome.Done.class, await(asked.getFirst(), 3, 0, 1, 2));
    assertEquals(3, done.acknowledgements());
    assertEquals("1", word(done));
  }

  private int loggedChanges(Request request) {
    ask(request, 3, 0, 1, 2);
    return network.machine(1).takeChanges().size();
  }

  private Record record() {
    return network.site(1).register(KEY).record().orElseThrow();
  }

  private List<Outcome> inOneBatch(Request... requests) {
    List<Long> asked = nextBatch(requests);
    network.settle();
    return outcomes(asked);
  }

  /// The requests wait at node 3 behind one that is refused. Then their batch is on its way.
  private List<Long> nextBatch(Request... requests) {
    long first = network.ask(3, DELETE);
    List<Long> asked = Stream.of(requests).map(request -> network.ask(3, request)).toList();
    network.deliver(_ -> !network.outcomes.containsKey(first));
    return asked;
  }

  private List<Outcome> outcomes(List<Long> asked) {
    return asked.stream().map(network.outcomes::get).toList();
  }

  private static List<String> words(List<Outcome> outcomes) {
    return outcomes.stream().map(BatchesTest::word).toList();
  }

  private static String word(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Done done ->
          done.reply().map(Operation.Add::number).map(String::valueOf).orElse("done");
      case Outcome.Refused _ -> "refused";
      case Outcome.Invalid(var cause) -> cause.name();
      case Outcome _ -> outcome.getClass().getSimpleName();
    };
  }
}
