package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.stabilization.protocol.CopyPolicy;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.DataLossGuard;
import io.trefoil.simulation.hardware.VirtualDisk;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Counts the replicas that any node goes through after a clean stop. The scrub takes one at each
/// start.
@Tag("simulation")
@Tag("slow")
class CleanRestartTest {

  private static final Duration SOON = Duration.ofSeconds(60);
  private static final int KEYS = 600;

  private Cluster cluster;
  private final Set<String> scans = new TreeSet<>();
  private int pages;
  private int loads;
  private int writes;
  private boolean isLoaded;

  private void fill(long seed, int nodes, Set<Rule> rules) {
    CopyPolicy usual = CopyPolicy.DEFAULT;
    var rare = new CopyPolicy(usual.bytesPerSecond(), usual.percent(), Duration.ofDays(90));
    cluster = Cluster.ready(WorldSettings.of(seed, nodes).with(rare), rules);
    cluster.world.observe(
        new Observer() {
          @Override
          public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
            loads += effect instanceof Effect.Fetch ? 1 : 0;
            if (effect instanceof Effect.Scan(_, Selection.OfPartition part, _)
                && part.before().isEmpty()) {
              pages++;
              scans.add(host.name() + "/" + part.partition());
            }
          }
        });
    send(0, KEYS, this::put);
    cluster.run(Duration.ofSeconds(10));
    awaitStable();
    scans.clear();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void allNodesKnowTheirKeysWithoutReadingThem(int nodes) {
    fill(1, nodes, Rule.ALL);
    stop(IntStream.range(0, nodes).toArray());
    start();
    assertEquals(KEYS, cluster.node(0).registers().keys());
    assertScans(nodes);
  }

  /// With the second seed, nearly all pending keys overflow.
  @ParameterizedTest
  @ValueSource(longs = {1, WorldSettings.FEW_PENDING_EVERY})
  void keysThatWereMissedInAllPartitionsAreFetchedByName(long seed) {
    fill(seed, 3, Rule.ALL);
    stop(2);
    send(KEYS - 150, KEYS + 150, this::put);
    start();
    assertEquals(KEYS + 150, cluster.node(2).registers().keys());
    assertScans(1);
  }

  @Test
  void whatANodeMissedIsStillKnownAfterTheOthersHaveRestarted() {
    fill(1, 3, Rule.ALL);
    stop(2);
    send(0, 200, this::put);
    stop(0, 1);
    start();
    assertScans(3);
  }

  @Test
  void tombstonesThatTheOthersForgotMeanwhileNeedNoScan() {
    fill(1, 3, Rule.ALL);
    send(0, 200, Cluster::delete);
    stop(2);
    cluster.run(Duration.ofSeconds(10));
    assertEquals(KEYS - 200, cluster.world.host(0).disk().keys());
    assertEquals(KEYS, cluster.world.host(2).disk().keys());
    start();
    assertScans(1);
  }

  @Test
  void missedIdempotencyRowsNeedNoScan() {
    fill(1, 3, Rule.ALL);
    stop(2);
    for (int number = 1; number <= 200; number++) {
      cluster.begin(0, put(new Key("k" + number % 10)), number, new ArrayList<>());
      cluster.run(Duration.ofMillis(5));
    }
    start();
    int rows = cluster.world.host(2).disk().keys() - KEYS;
    assertTrue(rows >= 170, rows + " rows");
    cluster.run(SOON);
    assertScans(1);
  }

  /// The saved sums also outlive the two changes of the voters.
  @Test
  void eachReplicaOfALostNodeCostsOneScanAndNoKeyARead() {
    fill(1, 5, Rule.ALL);
    stop(0, 1, 2, 3, 4);
    start();
    int lost = cluster.node(4).registers().held().cardinality();
    pages = 0;
    loads = 0;
    cluster.crash(4);
    awaitStable();
    assertEquals(List.of(lost, 0), List.of(pages, loads));
    assertEquals(
        3 * KEYS,
        IntStream.range(0, 4).mapToLong(host -> cluster.node(host).registers().keys()).sum());
    cluster.assertClean();
  }

  /// The voters have changed under load, and one key always has a write under way.
  @Test
  void aRollingRestartUnderLoadNeedsNoScan() {
    fill(1, 4, Rule.ALL);
    isLoaded = true;
    load(2 * KEYS, Duration.ofMillis(5));
    cluster.world.apply(new Fault.ChangeStatus(3, MemberStatus.LEAVING));
    awaitStable();
    cluster.world.apply(new Fault.ChangeStatus(3, MemberStatus.ACTIVE));
    awaitStable();
    load(1, Duration.ofNanos(100_000));
    scans.clear();
    for (int host = 1; host <= 3; host++) {
      stop(host);
      cluster.run(Duration.ofSeconds(1));
      start();
    }
    isLoaded = false;
    assertScans(3);
  }

  @Test
  void anOverflowEndsAlthoughOneKeyIsNeverEqual() {
    fill(WorldSettings.FEW_PENDING_EVERY, 3, Rule.ALL);
    stop(2);
    send(0, KEYS, this::put);
    isLoaded = true;
    IntStream.range(0, 4).forEach(_ -> load(1, Duration.ofNanos(100_000)));
    start();
    isLoaded = false;
    assertScans(1);
  }

  /// With the sums of the clean stop, all replicas would look equal.
  @RuleTest(Rule.USE_SAVED_SUMS_ONCE)
  void aWriteBetweenACleanStopAndACrashReachesAllVoters(Set<Rule> rules) {
    fill(1, 3, rules);
    stop(0, 1, 2);
    start();
    cluster.crash(2);
    send(KEYS, KEYS + 20, this::put);
    cluster.crash(0);
    cluster.crash(1);
    start();
    assertEquals(KEYS + 20, cluster.world.host(2).disk().keys());
  }

  @Test
  void aDiskThatIsRolledBackToACleanStopGetsAllKeys() {
    fill(1, 3, Rule.ALL);
    stop(2);
    cluster.world.apply(new Fault.Copy(2));
    start();
    send(KEYS, KEYS + 20, this::put);
    cluster.world.apply(new Fault.Restore(2));
    cluster.await(SOON, "it has all", () -> cluster.world.host(2).disk().keys() == KEYS + 20);
    awaitStable();
    Invariants.atRest(cluster.world);
    cluster.assertClean();
  }

  @Test
  void theScrubFindsAllDamageOfANodeThatRestartsMoreOftenThanItIsDue() {
    fill(1, 3, Rule.ALL);
    int partitions = cluster.world.settings().partitions().count();
    stop(2);
    VirtualDisk disk = cluster.world.host(2).disk();
    for (int partition = 0; partition < partitions; partition++) {
      Key key = disk.latest(partition).firstKey();
      var replica = PartitionReplica.entering(partition, 1);
      disk.write(new Write.OfRegister(new RegisterWrite.Collected(replica, key, Indexed.NOT)));
      disk.sync();
    }
    for (int run = 1; run <= partitions; run++) {
      start();
      assertEquals(KEYS - partitions + run, disk.keys());
      stop(2);
    }
  }

  private Operation put(Key key) {
    return Cluster.put(key, "v" + ++writes, new Condition.Always());
  }

  private void send(int from, int to, Function<Key, Operation> operation) {
    List<Optional<Outcome>> answers = new ArrayList<>();
    IntStream.range(from, to)
        .forEach(key -> cluster.begin(0, operation.apply(new Key("k" + key)), answers));
    cluster.await(SOON, "all are answered", () -> answers.size() == to - from);
    assertTrue(answers.stream().allMatch(answer -> answer.orElseThrow() instanceof Outcome.Done));
  }

  /// One client that writes some keys again and again.
  private void load(int keys, Duration pause) {
    Operation put = put(new Key("k" + cluster.random.nextInt(keys)));
    if (isLoaded) {
      var request = new Request(put, Request.Ack.QUORUM, 0, Cluster.TIMEOUT_MILLIS);
      cluster.world.ask(
          cluster.world.host(0), request, _ -> cluster.world.after(pause, () -> load(keys, pause)));
    }
  }

  private void stop(int... hosts) {
    IntStream.of(hosts).forEach(host -> cluster.world.apply(new Fault.Stop(host, false)));
    cluster.run(Duration.ofSeconds(1));
  }

  private void start() {
    cluster.world.startAll();
    awaitStable();
  }

  private void awaitStable() {
    cluster.run(Duration.ofSeconds(3));
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));
  }

  private void assertScans(int expected) {
    cluster.run(Duration.ofSeconds(10));
    assertEquals(expected, scans.size(), scans::toString);
    Invariants.atRest(cluster.world);
    cluster.assertClean();
  }
}
