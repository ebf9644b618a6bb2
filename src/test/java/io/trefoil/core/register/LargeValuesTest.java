package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.MachineNetwork.Packet;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A large value takes long to arrive. If it were sent again meanwhile, the next ones would take
/// longer still, until no operation ends in time. Node 3 is not a voter.
class LargeValuesTest {

  private static final Value LARGE = Value.of(new byte[1 << 20]);
  private static final Key KEY = new Key("large");

  private final RegisterNetwork network = new RegisterNetwork(4, Rule.ALL);

  @Test
  void aValueThatIsReadIsSentOnceWhileItMayBeOnItsWay() {
    store();
    network.ask(3, new Operation.Get(KEY, Consistency.LINEARIZABLE));

    assertEquals(2, lose(LargeValuesTest::reportsValue, 900), "one voter sends only its ballot");
  }

  @Test
  void aReadThatIsAnsweredInTimeMovesTheValueOnce() {
    store();
    network.ask(3, new Operation.Get(KEY, Consistency.LINEARIZABLE));

    assertEquals(1, lose(LargeValuesTest::reportsValue, 5));
  }

  /// While the voters change, the nearest one may be needed for neither majority.
  @Test
  void ballotsOfAQuorumDoNotSayThatTheKeyIsAbsent() {
    store();
    long read = network.ask(3, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    network.deliver(packet -> !reportsValue(packet));
    Packet<RegisterMessage> whole = network.packets.iterator().next();
    var answer = (RegisterMessage.Reported) whole.message();
    network.packets.clear();
    network.deliver(
        new Packet<RegisterMessage>(
            whole.from(),
            whole.to(),
            whole.epoch(),
            new RegisterMessage.Reported(answer.roundId(), answer.accepted(), Optional.empty())));
    network.run(100);

    assertEquals(LARGE.bytes().length, network.outcomes.get(read).foundBytes());
  }

  private static boolean reportsValue(Packet<RegisterMessage> packet) {
    return packet.message() instanceof RegisterMessage.Reported answer
        && answer.record().isPresent();
  }

  @Test
  void anAnswerThatWasLostIsSentAgainAfterThat() {
    store();
    long read = network.ask(3, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    lose(RegisterMessage.Reported.class, 900);
    network.run(1_000);

    assertEquals(LARGE.bytes().length, network.outcomes.get(read).foundBytes());
  }

  @Test
  void aValueInAPromiseIsSentOnce() {
    store();
    network.site(0).start();
    network.ask(3, new Operation.Delete(KEY, new Condition.Always()));

    assertEquals(3, lose(RegisterMessage.Promised.class, 900));
  }

  @Test
  void aSmallChangeOfALargeValueWaitsForItsProposerButNotForEver() {
    store();
    long expire = network.ask(3, new Operation.Expire(KEY, new Condition.Present()));
    assertEquals(3, lose(Accept.class, 900));
    network.site(0).crash();
    network.run(1_000);
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(expire));
  }

  @Test
  void aWriteThatWaitsForAllVotersIsRepeatedAsSeldomAsAnyOther() {
    network.ask(3, new Request(put(KEY), Request.Ack.ALL, 0, 5_000));
    Predicate<Packet<RegisterMessage>> toLast =
        packet -> packet.message() instanceof Accept && to(packet) == 2;

    assertEquals(2, lose(toLast, 2_900), "once more after a second");
  }

  @Test
  void aLargeBatchIsSentOnceWhileItMayBeOnItsWay() {
    network.ask(3, put(KEY));
    assertEquals(1, lose(RegisterMessage.Submit.class, 900));
  }

  @Test
  void fewLargeValuesAreRepairedAtOnce() {
    int keys = 20;
    IntStream.range(0, keys).forEach(i -> network.ask(3, put(new Key("k" + i))));
    network.run(2_000, packet -> to(packet) != 2);
    network.run(1_500);
    assertTrue(heldBy(2, keys) <= 6, "repaired: " + heldBy(2, keys));

    network.run(20_000);
    assertEquals(keys, heldBy(2, keys));
  }

  @Test
  void aSmallValueIsNotRepairedAfterAllLargeOnes() {
    IntStream.range(0, 40).forEach(i -> network.ask(3, put(new Key("k" + i))));
    network.ask(3, new Operation.Put(KEY, Value.of(new byte[10]), new Condition.Always()));
    network.run(2_500, packet -> to(packet) != 2);
    network.run(3_000);

    assertTrue(network.site(2).register(KEY).record().isPresent());
  }

  private long heldBy(int node, int keys) {
    return IntStream.range(0, keys)
        .filter(i -> network.site(node).register(new Key("k" + i)).record().isPresent())
        .count();
  }

  private void store() {
    long write = network.ask(3, put(KEY));
    network.run(200);
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(write));
  }

  private static Operation put(Key key) {
    return new Operation.Put(key, LARGE, new Condition.Always());
  }

  private int lose(Class<? extends RegisterMessage> kind, long millis) {
    return lose(packet -> kind.isInstance(packet.message()), millis);
  }

  /// Lets time pass in which no packet arrives that matches.
  ///
  /// @return how many of them were sent
  private int lose(Predicate<Packet<RegisterMessage>> which, long millis) {
    int lost = 0;
    for (long passed = 0; passed < millis; passed += 5) {
      network.deliver(which.negate());
      lost += network.packets.size();
      network.packets.clear();
      network.pass(5);
    }
    return lost;
  }
}
