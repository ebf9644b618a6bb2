package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.MachineNetwork.Packet;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMemory;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Declined;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.core.register.protocol.RegisterSettings;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;

/// What a node keeps in memory has a bound, whatever the others and the disks do.
class BoundedMemoryTest {

  private static final int KEYS = 100;

  private RegisterNetwork network = new RegisterNetwork(4, Rule.ALL);

  /// The others go on without it, so what waits there would have no end.
  @Test
  void aReplicaTakesNoMoreThanItsMemoryHoldsWhileItsDiskHangs() {
    // The replica must protect itself, even if the proposers do not spare it.
    network = new RegisterNetwork(4, EnumSet.complementOf(EnumSet.of(Rule.SPARE_SLOW_VOTERS)));
    network.site(2).diskHangs = true;
    for (int i = 0; i < KEYS; i++) {
      writeLarge(i);
      network.run(100);
    }
    long waiting = network.site(2).waitingBytes() >> 20;
    assertTrue(waiting > 50 && waiting < 70, "MiB: " + waiting);

    network.site(2).diskHangs = false;
    network.run(60_000);
    for (int i = 0; i < KEYS; i++) {
      assertTrue(network.site(2).register(key(i)).record().isPresent(), "k" + i);
    }
  }

  @Test
  void aProposerKeepsFewValuesForAVoterThatDoesNotAnswer() {
    network = new RegisterNetwork(4, Rule.ALL, 32L << 20);
    for (int i = 0; i < KEYS; i++) {
      writeLarge(i);
      network.packets.clear();
    }
    network.pass(1_500);
    long repeated = sent(Accept.class);
    assertTrue(repeated > 4 && repeated <= 16, "values: " + repeated);
  }

  @Test
  void aProposerDeclinesTheBatchesThatItHasNoMemoryFor() {
    network = new RegisterNetwork(4, Rule.ALL, 32L << 20);
    for (int time = 0; time < 2; time++) {
      for (int i = 0; i < 20; i++) {
        network.ask(3, putLarge(i));
      }
      network.deliver(packet -> packet.message() instanceof Submit);
      assertEquals(4, sent(Declined.class));
      network.run(1_000);
    }
    assertEquals(
        40, network.outcomes.values().stream().filter(Outcome.Done.class::isInstance).count());
  }

  @Test
  void onlyTheGuaranteedReadsRunWhileThePoolIsExhausted() {
    network = new RegisterNetwork(4, Rule.ALL, () -> RegisterMemory.of(TestPools.exhausted()));
    for (int i = 0; i < 20; i++) {
      network.ask(3, new Operation.Get(key(i), Consistency.LINEARIZABLE));
    }
    assertEquals(4, network.machine(3).openOperations());
    network.run(1_000);
    assertEquals(
        20, network.outcomes.values().stream().filter(Outcome.Found.class::isInstance).count());
  }

  @Test
  void largeValuesAreWrittenWhileThePoolIsExhausted() {
    network = new RegisterNetwork(4, Rule.ALL, () -> RegisterMemory.of(TestPools.exhausted()));
    for (int i = 0; i < 20; i++) {
      network.ask(3, putLarge(i % 4));
      network.run(100);
    }
    assertEquals(
        20, network.outcomes.values().stream().filter(Outcome.Done.class::isInstance).count());
  }

  /// Each of these small requests makes a round with a large value.
  @Test
  void roundsOnLargeValuesWaitForEachOther() {
    network = new RegisterNetwork(4, Rule.ALL, 32L << 20);
    for (int i = 0; i < 20; i++) {
      writeLarge(i);
      network.run(10);
    }
    for (int i = 0; i < 20; i++) {
      network.ask(0, new Operation.Expire(key(i), new Condition.Present()));
    }
    assertEquals(3 * 8, sent(Accept.class));
    network.run(1_000);
    assertEquals(
        40, network.outcomes.values().stream().filter(Outcome.Done.class::isInstance).count());
  }

  @Test
  void tombstonesWithOutcomesGoAlthoughFewRegistersFitInMemory() {
    network =
        new RegisterNetwork(
            4, Rule.ALL, () -> RegisterMemory.of(TestPools.large()).withCachedRegisters(2));
    for (int i = 0; i < KEYS; i++) {
      Operation delete = new Operation.Delete(key(i), new Condition.Always());
      network.ask(3, new Request(delete, Request.Ack.QUORUM, i + 1L, 2_000));
      network.run(200);
    }
    network.run(2 * RegisterSettings.DEFAULT_IDEMPOTENCY.toMillis());
    for (int i = 0; i < KEYS; i++) {
      assertEquals(Register.EMPTY, network.site(0).register(key(i)));
    }
  }

  /// There is room for about 300. The others are left to the scrub, and slow no listing down.
  @Test
  void onlySoManyTombstonesWaitInMemory() {
    network = new RegisterNetwork(4, Rule.ALL, 6 * 64 << 10);
    for (int i = 0; i < 400; i++) {
      network.ask(3, new Operation.Delete(key(i), new Condition.Always()));
      network.run(2);
    }
    network.run(4_000);
    assertEquals(Register.EMPTY, network.site(0).register(key(0)));
    assertTrue(network.site(0).register(key(399)).record().isPresent());
    assertFalse(network.site(0).isListed(key(399)));

    network.ask(3, new Operation.Delete(key(399), new Condition.Always()));
    network.run(4_000);
    assertEquals(Register.EMPTY, network.site(0).register(key(399)), "there is room again");
  }

  /// The large value takes all memory before the replicas hear that all hold the tombstone.
  @Test
  void aTombstoneGoesAlthoughItHasLeftMemory() {
    network = new RegisterNetwork(4, Rule.ALL, 2 << 20);
    network.ask(3, new Operation.Delete(key(0), new Condition.Always()));
    network.deliver(_ -> true);
    writeLarge(1);
    assertTrue(network.site(0).register(key(0)).record().isPresent());

    network.run(4_000);
    assertEquals(Register.EMPTY, network.site(0).register(key(0)));
  }

  /// Redis commands delete keys this way. The reply is stored beside the tombstone.
  @Test
  void theTombstoneOfACallWithAReplyGoesAlthoughItHasLeftMemory() {
    network = new RegisterNetwork(4, Rule.ALL, 2 << 20);
    network.ask(3, ToyInterpreter.call(key(0), "count", 0, 1, 1));
    network.run(100);
    network.ask(3, ToyInterpreter.call(key(0), "delete", 0, 4, 1));
    network.deliver(_ -> true);
    writeLarge(1);
    assertTrue(network.site(0).register(key(0)).record().orElseThrow().value().isEmpty());

    network.run(10_000);
    assertEquals(Register.EMPTY, network.site(0).register(key(0)));
  }

  /// One voter is away, so the tombstone stays. Listings need not pass it.
  @Test
  void aTombstoneLeavesTheIndexAlthoughItHasLeftMemory() {
    network = new RegisterNetwork(4, Rule.ALL, 2 << 20);
    writeLarge(0);
    network.ask(3, new Operation.Delete(key(0), new Condition.Always()));
    for (int i = 0; i < 2_000 && network.packets.stream().noneMatch(this::settles); i++) {
      network.deliver(packet -> RegisterNetwork.to(packet) != 2);
      network.pass(5);
    }
    var held = network.packets.stream().filter(this::settles).toList();
    network.packets.clear();
    writeLarge(1);
    assertTrue(network.site(0).isListed(key(0)));

    held.forEach(network::deliver);
    assertFalse(network.site(0).isListed(key(0)));
    assertTrue(network.site(0).register(key(0)).record().isPresent());
  }

  /// Whether a packet settles the newest record of the first key.
  private boolean settles(Packet<RegisterMessage> packet) {
    return packet.message() instanceof RegisterMessage.Settle settle
        && settle.settled().getLast().ballot().equals(network.site(0).register(key(0)).accepted());
  }

  private long sent(Class<? extends RegisterMessage> kind) {
    return network.packets.stream().map(Packet::message).filter(kind::isInstance).count();
  }

  private static Operation putLarge(int i) {
    return new Operation.Put(key(i), new Value(new byte[1 << 20], ""), new Condition.Always());
  }

  private void writeLarge(int i) {
    long write = network.ask(3, putLarge(i));
    network.deliver(packet -> RegisterNetwork.to(packet) != 2);
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(write));
  }

  private static Key key(int i) {
    return new Key("k" + i);
  }
}
