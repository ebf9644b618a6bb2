package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.node.Message;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.members.Recording.Packet;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Somebody records the packets of a cluster, which a key does not prevent, and sends them again.
@Tag("simulation")
class RecordedTrafficTest {

  private static final int NODES = 4;
  private static final Duration A_WHILE = Duration.ofSeconds(20);
  private static final Key CHANGED = new Key("changed");
  private static final Key DELETED = new Key("deleted");

  private Recording recording;
  private Cluster cluster;

  static LongStream seeds() {
    return Seeds.some(4);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void afterRestartsTheyChangeNoKeyNoMemberAndNoMap(long seed) {
    assertEquals(List.of(), changesByReplay(seed));
    cluster.assertClean();
  }

  @RuleTest(Rule.REFUSE_REPLAYS)
  void reportsFromBeforeARestartMakeNoDiskOutdated(Set<Rule> rules) {
    start(Seeds.any(), 3, rules);
    List<Packet> reports = reportsOf(0);
    restart(1);
    cluster.said.clear();
    repeatForFiveSeconds(reports);
    cluster.run(A_WHILE);
    assertEquals(List.of(), changes());
  }

  /// After all disks were restored, the recorded runs are higher than the real ones.
  @ParameterizedTest
  @MethodSource("seeds")
  void theyDoNotShutOutNodesWithLowerRuns(long seed) {
    start(seed, 3, Rule.ALL);
    IntStream.range(0, 3).forEach(host -> cluster.world.apply(new Fault.Copy(host)));
    for (int host : List.of(0, 1, 2, 0, 1, 2)) {
      cluster.crash(host);
      cluster.world.apply(new Fault.Restart(host));
      cluster.run(Duration.ofSeconds(5));
    }
    var recorded =
        recording.packets(
            each -> each.run() == 3 && each.message() instanceof Message.OfMembership);
    IntStream.range(0, 3).forEach(cluster::crash);
    cluster.run(A_WHILE);
    IntStream.range(0, 3).forEach(host -> cluster.world.apply(new Fault.Restore(host)));
    cluster.run(A_WHILE);

    recorded.forEach(recording::repeat);
    write(0, Cluster.put(CHANGED, "last", new Condition.Always()));
  }

  /// One council member cannot reach the new process, and so does not learn of its run.
  @ParameterizedTest
  @MethodSource("seeds")
  void aNodeAtANewAddressIsNotTakenForADuplicate(long seed) {
    start(seed, NODES, Rule.ALL);
    NodeId moved = cluster.world.host(3).id();
    List<Packet> reports = reportsOf(3);
    cluster.world.apply(new Fault.OneWay(0, 3));
    cluster.world.apply(new Fault.Move(3));
    repeatForFiveSeconds(reports);
    cluster.world.apply(new Fault.Reconnect());
    cluster.run(A_WHILE);
    assertEquals(moved, cluster.world.host(3).id());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRunThatOutlivedADuplicateIsRefusedAfterItsEnd(long seed) {
    start(seed, NODES, Rule.ALL);
    List<Packet> reports = reportsOf(1);
    cluster.world.apply(new Fault.Twin(3, 1));
    cluster.run(Duration.ofSeconds(90));
    cluster.said.clear();
    repeatForFiveSeconds(reports);
    assertEquals(List.of(), changes());
  }

  /// An old report must not look as if the member that may stop had restarted.
  @ParameterizedTest
  @MethodSource("seeds")
  void theyLetNoSecondMemberStop(long seed) {
    start(seed, 3, Rule.ALL);
    NodeId steward = cluster.node(0).maps().steward().orElseThrow();
    int first = cluster.world.host(1).id().equals(steward) ? 2 : 1;
    List<Packet> reports = reportsOf(first);
    cluster.run(Duration.ofSeconds(10));
    assertTrue(mayStop(first, 1));
    for (int number = 2; number < 60; number++) {
      reports.forEach(recording::repeat);
      assertFalse(mayStop(3 - first, number));
    }
  }

  private boolean mayStop(int host, long number) {
    var question = new Command.PrepareStop(number, cluster.world.host(host).name());
    cluster.world.tell(cluster.world.host(0), new Notice.Commanded(question));
    cluster.run(Duration.ofMillis(100));
    var yes = new Event.CommandAnswered(number, Optional.empty());
    return cluster.said.stream().anyMatch(said -> said.event().equals(yes));
  }

  private void start(long seed, int nodes, Set<Rule> rules) {
    cluster = Cluster.ready(WorldSettings.of(seed, nodes), rules);
    recording = new Recording(cluster.world);
    cluster.run(A_WHILE);
  }

  private List<Packet> reportsOf(int host) {
    NodeId node = cluster.world.host(host).id();
    return recording.packets(
        each ->
            each.from().equals(node)
                && each.message() instanceof Message.OfMap(MapMessage.Report _));
  }

  private void repeatForFiveSeconds(List<Packet> packets) {
    for (int round = 0; round < 10; round++) {
      cluster.run(Duration.ofMillis(500));
      packets.forEach(recording::repeat);
    }
  }

  private List<Event> changesByReplay(long seed) {
    start(seed, NODES, Rule.ALL);
    doWhatIsUndoneLater();
    List<Packet> recorded = recording.packets(_ -> true);
    undo();
    restart(1 + cluster.random.nextInt(NODES));
    cluster.said.clear();

    boolean hidesAddress = seed % 2 == 0;
    for (int i = 0; i < recorded.size(); i++) {
      recording.repeat(hidesAddress ? recorded.get(i) : recorded.get(i).fromElsewhere());
      cluster.run(Duration.ofMillis(5));
      if (i % 200 == 0) {
        assertKeysAreAsWritten();
      }
    }
    cluster.run(A_WHILE);

    assertKeysAreAsWritten();
    return changes();
  }

  private List<Event> changes() {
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

  /// Writes with and without a condition, the death of a member, and an admin command.
  private void doWhatIsUndoneLater() {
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
    submit(MemberStatus.LEAVING);
  }

  private void undo() {
    submit(MemberStatus.ACTIVE);
    write(0, Cluster.put(CHANGED, "last", new Condition.Always()));
    write(0, Cluster.delete(DELETED));
    cluster.run(A_WHILE);
  }

  private void write(int host, Operation operation) {
    assertInstanceOf(Outcome.Done.class, cluster.ask(host, operation));
  }

  private void submit(MemberStatus wanted) {
    NodeId member = cluster.world.host(3).id();
    cluster.world.apply(new Fault.ChangeStatus(3, wanted));
    cluster.await(
        A_WHILE, wanted.name(), () -> map().member(member).orElseThrow().status() == wanted);
    cluster.run(Duration.ofSeconds(2));
  }

  private void restart(int hosts) {
    IntStream.range(0, hosts).forEach(cluster::crash);
    cluster.world.apply(new Fault.Heal());
    cluster.run(A_WHILE);
  }

  private void assertKeysAreAsWritten() {
    int host = cluster.anyRunning();
    assertEquals(
        Optional.of(Cluster.value("last")), Cluster.found(cluster.ask(host, Cluster.get(CHANGED))));
    assertEquals(
        Optional.empty(), ((Outcome.Found) cluster.ask(host, Cluster.get(DELETED))).record());
  }

  private ClusterMap map() {
    return cluster.node(0).map().orElseThrow();
  }
}
