package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.from;
import static io.trefoil.core.register.RegisterNetwork.id;
import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.ring.ReplicaSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Values that expire. Nodes 0, 1 and 2 vote; 3 coordinates.
class ExpiringValuesTest {

  private static final Key KEY = new Key("k");
  private static final Value VALUE = Value.of(new byte[] {1});

  private final RegisterNetwork network = new RegisterNetwork(4, Rule.ALL);

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aValueIsSeenUntilItExpires(boolean isUnconditional) {
    write(isUnconditional ? new Condition.Always() : new Condition.Absent(), 1_000);
    assertEquals(MachineNetwork.WALL_MILLIS + 1_000, read().orElseThrow().expiresAtMillis());
    network.run(900);
    assertEquals(Optional.empty(), read());
  }

  @Test
  void anExpiredKeyCanBeCreatedAndNotBeUpdated() {
    write(new Condition.Always(), 100);
    network.run(200);
    assertInstanceOf(Outcome.Refused.class, ask(put(new Condition.Present()), 0));
    assertInstanceOf(
        Outcome.Refused.class, ask(new Operation.Delete(KEY, new Condition.Present()), 0));
    assertInstanceOf(Outcome.Done.class, ask(put(new Condition.Absent()), 0));
    assertEquals(0, read().orElseThrow().expiresAtMillis());
  }

  @Test
  void aWriteWithoutATimeToLiveRemovesTheExpiry() {
    write(new Condition.Always(), 500);
    write(new Condition.Present(), 0);
    network.run(1_000);
    assertTrue(read().isPresent());
  }

  /// One voter accepted the update before the value expired, and was not heard when the update was
  /// refused. A later read asks it, too.
  @Test
  void aRefusedUpdateStaysRefused() {
    write(new Condition.Always(), 1_000);
    network.run(700);
    long update = network.propose(3, put(new Condition.Present()));
    network.deliver(packet -> !(packet.message() instanceof Accept));
    network.deliver(packet -> packet.message() instanceof Accept && to(packet) == 2);
    network.packets.clear();
    network.skip(5);
    network.propose(1, put(new Condition.Present()));
    network.deliver(packet -> packet.message() instanceof Prepare && to(packet) != 2);
    network.packets.clear();
    network.run(300, _ -> false);
    network.run(500, packet -> to(packet) != 2 && from(packet) != 2);
    assertInstanceOf(Outcome.Refused.class, network.outcomes.get(update));

    long read = network.ask(3, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    network.run(2_000, packet -> to(packet) != 0 && from(packet) != 0);
    assertEquals(Optional.empty(), ((Outcome.Found) network.outcomes.get(read)).record());
  }

  @Test
  void anExpiredValueIsForgottenByAllVoters() {
    write(new Condition.Always(), 1_000);
    network.run(7_000);
    for (int node = 0; node < 3; node++) {
      assertEquals(Register.EMPTY, network.site(node).register(KEY));
    }
  }

  @Test
  void anExpiredValueIsKeptWhileAVoterHoldsAnOlderOne() {
    write(new Condition.Always(), 0);
    long put = network.ask(3, Request.of(put(new Condition.Always())).expiringAfter(1_000));
    network.run(30_000, packet -> to(packet) != 2 || !(packet.message() instanceof Accept));
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(put));
    assertTrue(network.site(0).register(KEY).record().isPresent());
    network.run(60_000);
    assertEquals(Register.EMPTY, network.site(2).register(KEY));
    assertEquals(Optional.empty(), read());
  }

  @Test
  void theTombstoneOfAnExpiredValueIsWrittenOnceAndKeptWhileAVoterIsDown() {
    write(new Condition.Always(), 1_000);
    network.hide(2);
    Predicate<MachineNetwork.Packet<RegisterMessage>> isAlive =
        packet -> to(packet) != 2 && from(packet) != 2;
    network.run(5_000, isAlive);
    Register expired = network.site(0).register(KEY);
    assertTrue(expired.record().orElseThrow().isExpiryTombstone());
    network.run(90_000, isAlive);
    assertEquals(expired, network.site(0).register(KEY));
  }

  /// Node 0 answers before the value is renewed, and node 2 after the old one has expired. Node 2
  /// missed the renewal.
  @Test
  void aKeyThatIsRenewedWhileVotersAreAskedIsNeverAbsent() {
    write(new Condition.Always(), 1_000);
    network.run(700);
    long read = network.ask(3, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    long update = network.propose(3, put(new Condition.Present()));
    network.deliver(packet -> to(packet) == 0 || to(packet) == 3);
    network.packets.clear();

    network.pass(1);
    network.packets.clear();
    long renewal = network.ask(1, Request.of(put(new Condition.Always())).expiringAfter(60_000));
    network.deliver(packet -> to(packet) != 2);
    network.packets.clear();
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(renewal));
    network.run(300, _ -> false);
    network.run(1_000, packet -> to(packet) != 1 && from(packet) != 1);
    assertTrue(((Outcome.Found) network.outcomes.get(read)).record().isPresent());
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(update));
  }

  /// The update was evaluated in time, but its record comes to the voters after the value has
  /// expired and a reader was told so.
  @Test
  void anExpiredValueDoesNotReturnByALateUpdate() {
    write(new Condition.Always(), 1_000);
    network.run(700);
    assertNotRenewedAfter(300);
  }

  /// The voters have promised the ballot of a clock that was ahead. So the next ballots are later
  /// than the expiry, too.
  @Test
  void anExpiredValueDoesNotReturnAfterABallotFromTheFuture() {
    network.site(1).aheadMillis = 400;
    network.propose(1, put(new Condition.Always()));
    network.run(50);
    network.site(1).aheadMillis = 0;
    network.site(1).start();
    write(new Condition.Always(), 200);
    network.run(50);
    assertNotRenewedAfter(200);
  }

  /// An update finds the value now. Its record comes to the voters when the value has expired.
  private void assertNotRenewedAfter(int millis) {
    long update = network.propose(3, put(new Condition.Present()));
    network.deliver(packet -> !(packet.message() instanceof Accept));
    var late = List.copyOf(network.packets);
    network.run(millis, _ -> false);
    network.packets.clear();
    long read = network.ask(1, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    network.deliver(packet -> to(packet) != 3);
    assertEquals(Optional.empty(), ((Outcome.Found) network.outcomes.get(read)).record());

    late.forEach(network::deliver);
    network.run(500);
    assertInstanceOf(Outcome.Refused.class, network.outcomes.get(update));
    assertEquals(Optional.empty(), read());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anExpiredValueDoesNotReturnForASlowerClock(boolean isRead) {
    network.site(1).aheadMillis = -300;
    write(new Condition.Always(), 100);
    if (isRead) {
      assertEquals(Optional.empty(), read());
    } else {
      assertInstanceOf(Outcome.Refused.class, ask(put(new Condition.Present()), 0));
    }
    long read = network.ask(1, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    network.run(50);
    assertEquals(Optional.empty(), ((Outcome.Found) network.outcomes.get(read)).record());
  }

  /// The voters refuse its ballots, so it cannot replace the value by a tombstone.
  @Test
  void aClockThatIsFarAheadEndsNoValue() {
    write(new Condition.Always(), 600_000);
    network.site(1).aheadMillis = 3_600_000;
    long read = network.ask(1, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    network.run(3_000);
    assertInstanceOf(Outcome.NotDone.class, network.outcomes.get(read));
    assertTrue(read().isPresent());
  }

  /// Node 0 went on alone with an older value. Node 1 returns with the last one, which has expired
  /// in the meantime.
  @Test
  void anExpiredValueDoesNotReturnWithItsVoter() {
    write(new Condition.Always(), 0);
    network.ask(3, Request.of(put(new Condition.Always())).expiringAfter(1_000));
    network.run(100, packet -> to(packet) != 0);
    List<NodeId> others = List.of(id(1), id(2));
    ReplicaSet alone = network.site(0).voters().forced(2, List.of(id(0)), List.of(id(0)), others);
    network.site(0).adopt(alone);
    network.site(0).ask(machine -> machine.rewrite(KEY));
    network.run(2_000);
    ReplicaSet both = alone.moving(3, List.of(id(0), id(1))).moved(4);
    List.of(0, 1, 3).forEach(node -> network.site(node).adopt(both));
    var older = new StoredRegister(KEY, network.site(0).register(KEY));
    network.site(1).ask(machine -> machine.install(0, List.of(older), Ballot.ZERO, 1));
    network.settle();
    assertEquals(Optional.empty(), read());
  }

  @Test
  void anExpiredKeyCanBeReadWhenTheDisksAreFull() {
    write(new Condition.Always(), 1_000);
    for (int node = 0; node < 3; node++) {
      network.site(node).tell(new Notice.DiskMeasured(0, true));
    }
    network.run(1_000);
    assertEquals(Optional.empty(), read());
  }

  private void write(Condition condition, long ttlMillis) {
    assertInstanceOf(Outcome.Done.class, ask(put(condition), ttlMillis));
  }

  private static Operation put(Condition condition) {
    return new Operation.Put(KEY, VALUE, condition);
  }

  private Optional<Record> read() {
    Outcome outcome = ask(new Operation.Get(KEY, Consistency.LINEARIZABLE), 0);
    return assertInstanceOf(Outcome.Found.class, outcome).record();
  }

  private Outcome ask(Operation operation, long ttlMillis) {
    long number = network.ask(3, Request.of(operation).expiringAfter(ttlMillis));
    network.run(100);
    return network.outcomes.get(number);
  }
}
