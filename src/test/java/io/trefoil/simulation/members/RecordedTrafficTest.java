package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember.Standing;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Somebody records all packets of a cluster, which a key does not prevent. After nodes have
/// restarted, all of them are sent again, from another address or from those of their senders.
class RecordedTrafficTest {

  private static final int NODES = 4;
  private static final Duration A_WHILE = Duration.ofSeconds(20);
  private static final Address ELSEWHERE = new Address("10.66.6.6", 7400);
  private static final Key CHANGED = new Key("changed");
  private static final Key DELETED = new Key("deleted");

  private record Packet(Host from, Address to, Envelope envelope) {}

  private final List<Packet> sent = new ArrayList<>();
  private Cluster cluster;

  static LongStream seeds() {
    return Seeds.some(8);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void itChangesNoKeyNoMemberAndNoMap(long seed) {
    assertEquals(List.of(), changesByReplay(seed, Rule.ALL));
    cluster.assertClean();
  }

  @Test
  void withoutTheRuleHealthyNodesCountAsOutdated() {
    List<Event> changes = changesByReplay(0, EnumSet.complementOf(EnumSet.of(Rule.REFUSE_REPLAYS)));
    assertTrue(changes.stream().anyMatch(Event.DiskOutdated.class::isInstance));
  }

  private List<Event> changesByReplay(long seed, Set<Rule> rules) {
    cluster = Cluster.ready(WorldSettings.of(seed, NODES), rules);
    cluster.world.observe(new Recorder());
    doWhatIsUndoneLater();
    List<Packet> recorded = List.copyOf(sent);
    undo();
    restart(1 + cluster.random.nextInt(NODES));
    cluster.said.clear();

    boolean hidesAddress = seed % 2 == 0;
    for (int i = 0; i < recorded.size(); i++) {
      repeat(recorded.get(i), hidesAddress);
      if (i % 200 == 0) {
        assertKeysAreAsWritten();
      }
    }
    cluster.run(A_WHILE);

    assertKeysAreAsWritten();
    return cluster.said.stream()
        .map(Cluster.Said::event)
        .filter(RecordedTrafficTest::isChange)
        .toList();
  }

  private static boolean isChange(Event event) {
    return event instanceof Event.MapAdopted
        || event instanceof Event.MemberChanged
        || event instanceof Event.DiskOutdated
        || event instanceof Event.LeaseLost
        || event instanceof Event.ClockSkewed;
  }

  /// Writes with and without a condition, the death of a member, and an order.
  private void doWhatIsUndoneLater() {
    cluster.run(A_WHILE);
    for (int host = 0; host < NODES; host++) {
      for (Key key : List.of(CHANGED, DELETED)) {
        write(host, Cluster.put(key, "first " + host, new Condition.Always()));
        write(host, Cluster.put(key, "second " + host, new Condition.Present()));
      }
    }
    cluster.crash(2);
    cluster.await(A_WHILE, "a death", () -> cluster.removals(_ -> true) > 0);
    cluster.world.apply(new Fault.Restart(2));
    cluster.run(A_WHILE);
    order(Standing.LEAVING);
  }

  private void undo() {
    order(Standing.ACTIVE);
    write(0, Cluster.put(CHANGED, "last", new Condition.Always()));
    write(0, Cluster.delete(DELETED));
    cluster.run(A_WHILE);
  }

  private void write(int host, Operation operation) {
    assertInstanceOf(Outcome.Done.class, cluster.ask(host, operation));
  }

  private void order(Standing wanted) {
    NodeId member = cluster.world.host(3).id();
    cluster.world.apply(new Fault.Order(3, wanted));
    cluster.await(
        A_WHILE, wanted.name(), () -> map().member(member).orElseThrow().standing() == wanted);
    cluster.run(Duration.ofSeconds(2));
  }

  private void restart(int hosts) {
    IntStream.range(0, hosts).forEach(cluster::crash);
    cluster.world.apply(new Fault.Heal());
    cluster.run(A_WHILE);
  }

  private void repeat(Packet packet, boolean hidesAddress) {
    var from = new Peer(packet.from.id(), hidesAddress ? packet.from.address() : ELSEWHERE);
    cluster.world.hosts().stream()
        .filter(host -> host.address().equals(packet.to))
        .forEach(host -> cluster.world.inject(host, from, packet.envelope));
    cluster.run(Duration.ofMillis(5));
  }

  private void assertKeysAreAsWritten() {
    int host = cluster.anyRunning();
    assertEquals(
        Optional.of(Cluster.value("last")), Cluster.found(cluster.ask(host, Cluster.get(CHANGED))));
    assertEquals(new Outcome.Found(Optional.empty()), cluster.ask(host, Cluster.get(DELETED)));
  }

  private ClusterMap map() {
    return cluster.node(0).map().orElseThrow();
  }

  private final class Recorder implements Observer {

    @Override
    public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
      if (effect instanceof Effect.Send<Envelope, Alarm, Write>(Peer to, Envelope envelope)) {
        sent.add(new Packet(host, to.address(), envelope));
      }
    }
  }
}
