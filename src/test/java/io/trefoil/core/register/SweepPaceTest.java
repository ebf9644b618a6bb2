package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.pacing.WorkKind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The pace at which expired values and orphans go. Nodes 0, 1 and 2 vote; 3 has the clients.
@Tag("simulation")
@Tag("slow")
class SweepPaceTest {

  private RegisterNetwork network = new RegisterNetwork(4, Rule.ALL);
  private int keys;

  /// The share alone would allow about 100 keys a second.
  @Test
  void expiryKeepsUpWithTheWritersWhateverItsShare() {
    useSmallestShare();
    for (int step = 0; step < 3_000; step++) {
      write(12);
      hop();
    }

    assertTrue(network.outcomes.values().stream().allMatch(Outcome.Done.class::isInstance));
    assertTrue(held(2) < 1_200 * 14, held(2) + " keys, after 1,200 in each of 30 seconds");
  }

  @Test
  void valuesThatExpireTogetherLeaveReadersTheirShare() {
    useSmallestShare();
    fill(3_000);
    for (int step = 0; step < 2_000; step++) {
      network.ask(3, new Operation.Get(new Key("other"), Consistency.LINEARIZABLE));
      hop();
    }
    assertTrue(held(0) > 500 && held(0) < 2_500, held(0) + " keys");
    assertEquals(18, backlog(WorkKind.EXPIRY), 1.0);

    network.run(4_000);
    assertEquals(0, held(0), "there is no pause without clients");
    assertEquals(0, backlog(WorkKind.EXPIRY));
  }

  @Test
  void aWatchedKeyOvertakesTheValuesThatExpireBeforeIt() {
    useSmallestShare();
    fill(3_000);
    Key watched = new Key("k" + keys);
    write(1);
    IntStream.range(0, 3)
        .forEach(node -> network.machine(node).preferWatched(() -> watched::equals));
    for (int step = 0; step < 600; step++) {
      network.ask(3, new Operation.Get(new Key("other"), Consistency.LINEARIZABLE));
      hop();
    }

    assertTrue(hasValue(new Key("k" + (keys - 2))), "the key before it still waits");
    assertFalse(hasValue(watched));
  }

  @Test
  void moreValuesExpireAtOnceThanCacheAndCollectorHold() {
    network = new RegisterNetwork(4, Rule.ALL, 256 << 10);
    fill(3_000);
    network.run(13_000);

    assertEquals(List.of(0, 0, 0), List.of(held(0), held(1), held(2)));
  }

  @Test
  void nobodyIsAskedAboutAValueWhoseOutcomeIsStillKept() {
    network.ask(3, new Request(nextPut(), Request.Ack.QUORUM, 7, 2_000).expiringAfter(1_000));
    network.run(5_000);
    network.pass(140_000);
    assertEquals(List.of(), network.packets);

    network.run(30_000);
    assertEquals(0, held(2));
  }

  @Test
  void orphansWaitForSilentVotersAndThenGoWithoutAPause() {
    Register promise = Register.EMPTY.promising(Ballot.lowestOf(1));
    var found =
        IntStream.range(0, 1_000)
            .mapToObj(i -> new StoredRegister(new Key("k" + i), promise))
            .toList();
    network.site(0).ask(machine -> machine.read(0, found));
    network.run(2_500, packet -> to(packet) == 0);
    assertEquals(1_000 - 64, backlog(WorkKind.ORPHANS));

    network.run(2_000);
    assertEquals(0, backlog(WorkKind.ORPHANS));
  }

  private void useSmallestShare() {
    network.sharePercent = 1;
    IntStream.range(0, 3).forEach(node -> network.site(node).start());
  }

  private void fill(int count) {
    while (keys < count) {
      write(20);
      network.run(1);
    }
    assertEquals(count, held(2));
  }

  private void write(int count) {
    for (int i = 0; i < count; i++) {
      network.ask(3, Request.of(nextPut()).expiringAfter(1_000));
    }
  }

  private Operation nextPut() {
    return new Operation.Put(new Key("k" + keys++), Value.of(new byte[1]), new Condition.Always());
  }

  /// The packets on their way arrive after 10 ms.
  private void hop() {
    var onTheirWay = List.copyOf(network.packets);
    network.packets.clear();
    network.pass(10);
    onTheirWay.forEach(network::deliver);
  }

  private boolean hasValue(Key key) {
    return network.site(2).register(key).valueBytes() > 0;
  }

  private int held(int node) {
    return network.site(node).keys().size();
  }

  private long backlog(WorkKind kind) {
    Map<WorkKind, Long> backlog = new EnumMap<>(WorkKind.class);
    network.machine(0).backlog(backlog::put);
    return backlog.get(kind);
  }
}
