package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.core.register.protocol.AdmissionSettings;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Node 3 coordinates with two slots and one light slot. While packets are held back, nothing that
/// has begun can end.
class AdmissionTest extends RegisterScript {

  private static final int NODE = 3;
  private static final Outcome OVERLOADED = new Outcome.NotDone(new Outcome.Reason.Overloaded());

  private final TestSource source = new TestSource();

  private static final class TestSource implements Source {
    boolean hasLeft;
    boolean acceptsLongerTimeout;
    int waiting;

    @Override
    public String client() {
      return "client";
    }

    @Override
    public Object connection() {
      return this;
    }

    @Override
    public boolean hasLeft() {
      return hasLeft;
    }

    @Override
    public boolean acceptsLongerTimeout() {
      return acceptsLongerTimeout;
    }

    @Override
    public void waiting(int change) {
      waiting += change;
    }
  }

  @BeforeEach
  void limit() {
    network.admission = AdmissionSettings.fixed(2, 100);
    network.site(NODE).start();
  }

  @Test
  void changesOfOneKeyWaitAndKeepTheirOrder() {
    IntStream.range(0, 10).forEach(i -> network.ask(NODE, put("v" + i), source));
    assertEquals(7, source.waiting);
    assertEquals(7, network.machine(NODE).waitingOperations());

    network.run(100);

    assertEquals(0, source.waiting);
    assertEquals("v9", read(NODE, 0, 1, 2));
  }

  @Test
  void aChangeThatCannotBeginInHalfOfItsTimeIsRefusedAndNeverApplied() {
    fillSlots();
    long late = network.ask(NODE, put("late"), source);

    network.pass(900);
    assertNull(network.outcomes.get(late));
    network.pass(200);
    assertEquals(OVERLOADED, network.outcomes.get(late));

    network.run(3_000);
    assertEquals(ABSENT, read(NODE, 0, 1, 2));
  }

  @Test
  void aClientThatRetriesWithoutAPauseWaitsLongerForItsRefusal() {
    fillSlots();
    network.ask(NODE, put("first"), source);
    network.pass(1_100);

    long retry = network.ask(NODE, put("again"), source);

    network.pass(1_600);
    assertNull(network.outcomes.get(retry));
    network.pass(300);
    assertEquals(OVERLOADED, network.outcomes.get(retry));
  }

  /// Otherwise a client could exceed the limit by closing each connection after its request.
  @Test
  void whenAClientLeavesOnlyItsWaitingOperationsAreDropped() {
    fillSlots();
    network.ask(NODE, put("unwanted"), source);

    source.hasLeft = true;
    network.pass(200);

    assertEquals(0, source.waiting);
    assertEquals(3, network.machine(NODE).openOperations());
    network.run(1_000);
    assertEquals(ABSENT, read(NODE, 0, 1, 2));
  }

  @Test
  void whenTheNodeStopsWaitingOperationsAreNotDone() {
    fillSlots();
    long waiting = network.ask(NODE, put("waits"), source);

    network.site(NODE).tell(new Notice.Stopped());

    assertEquals(
        new Outcome.NotDone(Outcome.Reason.NotReady.STOPPING), network.outcomes.get(waiting));
  }

  @Test
  void aClientWithoutATimeoutGetsALateAnswerInsteadOfAnUnknownOutcome() {
    long strict = network.ask(NODE, write("strict", 1), Source.HOST);
    source.acceptsLongerTimeout = true;
    long patient = network.ask(NODE, write("patient", 1), source);

    network.pass(5_000);
    network.run(2_000);

    assertInstanceOf(Outcome.Unknown.class, network.outcomes.get(strict));
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(patient));
  }

  @Test
  void aNodeThatIsQuickKeepsTheDefaultTimeout() {
    write(put("quick"), NODE, 0, 1, 2);
    source.acceptsLongerTimeout = true;

    long number = network.ask(NODE, put("lost"), source);
    network.pass(2_100);

    assertInstanceOf(Outcome.Unknown.class, network.outcomes.get(number));
  }

  /// One write at a time has taken 20 ms, so the third of a crowd can be expected to take 60.
  @Test
  void theFirstOperationsOfACrowdGetMoreTimeBeforeAnyHasBeenSlow() {
    network.admission = AdmissionSettings.fixed(100, 100);
    network.site(NODE).start();
    for (int i = 0; i < 40; i++) {
      long number = network.ask(NODE, put("alone"));
      network.pass(20);
      await(number, NODE, 0, 1, 2);
    }
    source.acceptsLongerTimeout = true;
    List<Long> crowd =
        IntStream.range(0, 5).mapToObj(i -> network.ask(NODE, write("k" + i, 1), source)).toList();

    network.pass(2_100);
    network.run(2_000);

    assertInstanceOf(Outcome.Unknown.class, network.outcomes.get(crowd.getFirst()));
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(crowd.getLast()));
  }

  @Test
  void aLargeValueTakesAllSlots() {
    network.ask(NODE, write("large", 1 << 20), source);
    network.ask(NODE, write("next", 1 << 20), source);

    assertEquals(1, source.waiting);
  }

  @Test
  void readsOfAClientThatReadsLargeValuesTakeMoreSlots() {
    Request read = get(new Key("large"));
    write(write("large", 1 << 20), NODE, 0, 1, 2);
    network.ask(NODE, read, source);
    network.run(100);

    network.ask(NODE, read, source);
    network.ask(NODE, read, source);

    assertEquals(1, source.waiting);
  }

  @Test
  void operationsThatLoseTheirQuorumGiveUpTheirSlots() {
    fillSlots();
    long waiting = network.ask(NODE, put("waits"), source);

    network.hide(1);
    network.hide(2);
    network.pass(200);

    assertEquals(0, source.waiting);
    network.pass(1_000);
    assertEquals(
        new Outcome.NotDone(new Outcome.Reason.NoQuorum(ids(1, 2))), network.outcomes.get(waiting));
  }

  @Test
  void writesThatWaitForADeadVoterGiveUpTheirSlots() {
    var links = connect(NODE, 0, 1);
    for (int i = 0; i < 5; i++) {
      network.ask(
          NODE, new Request(write("k" + i, 1).operation(), Request.Ack.ALL, 0, 9_000), source);
    }
    long plain = network.ask(NODE, put("plain"), source);

    network.run(500, links);

    assertInstanceOf(Outcome.Done.class, network.outcomes.get(plain));
    assertEquals(5, network.machine(NODE).openOperations());
  }

  @Test
  void programsThatWaitForTheSlowLaneGiveUpTheirSlots() {
    List<Long> slow =
        IntStream.range(0, 8)
            .mapToObj(i -> ToyInterpreter.call(new Key("k" + i), "keep", 0, 1, 300_000_000))
            .map(call -> network.ask(NODE, call.within(30_000), source))
            .toList();
    long plain = network.ask(NODE, put("plain"), source);

    network.run(900);

    assertInstanceOf(Outcome.Done.class, network.outcomes.get(plain));
    assertFalse(network.outcomes.containsKey(slow.getLast()));
  }

  private void fillSlots() {
    IntStream.range(0, 3).forEach(i -> network.ask(NODE, write("k" + i, 1).within(9_000), source));
    assertTrue(source.waiting == 0 && network.machine(NODE).openOperations() == 3);
  }

  private static Request write(String key, int bytes) {
    return Request.of(
        new Operation.Put(new Key(key), Value.of(new byte[bytes]), new Condition.Always()));
  }
}
