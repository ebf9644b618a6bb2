package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.InitialValue;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Value;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.IngestRequest;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A restore by pages replaces nothing, loses nothing, and adds nothing after the opening.
@Tag("simulation")
class RestorePagesTest {

  private static final Outcome ALONE = new Outcome.PageStored(true);
  private static final Outcome REFUSED = new Outcome.PageRefused();
  private static final Key KEY = new Key("key");

  private BulkCluster bulk;
  private Cluster cluster;

  @ParameterizedTest
  @CsvSource({"1, 3", "3, 3", "5, 3", "6, 5"})
  void pagesAreReadAndOverwrittenLikeOtherValues(int hosts, int replicas) {
    var settings = WorldSettings.of(Seeds.any(), hosts).withSeeds(Math.min(3, hosts));
    start(settings.withReplication(replicas), Rule.ALL);
    for (int page = 0; page < 4; page++) {
      assertEquals(ALONE, bulk.ask(page % hosts, page(1, "saved", keys(page))));
    }
    assertEquals(ALONE, bulk.ask(0, page(1, "", List.of())));
    assertEquals(new Outcome.PageStored(false), bulk.ask(0, page(2, "", List.of())));

    Key key = keys(3).getLast();
    var found = (Outcome.Found) bulk.ask(0, Request.of(Cluster.get(key)));
    var version = found.record().orElseThrow().version();
    assertNotEquals(
        version,
        ((Outcome.Found) bulk.ask(0, Request.of(Cluster.get(keys(3).getFirst()))))
            .record()
            .orElseThrow()
            .version());
    var change = Cluster.put(key, "newer", new Condition.VersionIn(List.of(version)));
    var done = assertInstanceOf(Outcome.Done.class, bulk.ask(0, Request.of(change)));
    assertTrue(done.version().fencingToken() > version.fencingToken());
    assertEquals(new Outcome.PageStored(false), bulk.ask(0, page(1, "", List.of())));
    keys(0).forEach(each -> assertEquals(value("saved"), bulk.read(hosts - 1, each)));
    cluster.await(BulkCluster.SOON, "stable", this::isStable);
    cluster.assertClean();
  }

  @RuleTest(Rule.INGEST_ABOVE_MARKS)
  void aLatePageBringsNoDeletedKeyBack(Set<Rule> rules) {
    start(WorldSettings.of(1, 3), rules);
    List<Runnable> again = recordPages();
    assertEquals(ALONE, bulk.ask(0, page(1, "saved", List.of(KEY))));
    bulk.change(Cluster.delete(KEY));
    cluster.await(BulkCluster.SOON, "the tombstone is removed", () -> isAbsentAt(0, 1, 2));
    cluster.world.apply(new Fault.Install(1, Host.Release.THIS));
    cluster.run(Duration.ofSeconds(5));

    List.copyOf(again).forEach(Runnable::run);
    bulk.ask(0, page(2, "saved", List.of(KEY)));

    cluster.run(Duration.ofSeconds(1));
    assertTrue(isAbsentAt(0, 1, 2));
  }

  @Test
  void aPageBreaksNoPromiseAndHasNoKeyTwice() {
    start(WorldSettings.of(Seeds.any(), 3), Rule.ALL);
    assertEquals(REFUSED, bulk.ask(0, page(1, "saved", List.of(KEY, KEY))));
    assertEquals(REFUSED, bulk.ask(0, page(1, "saved", List.of(new Key("trefoil/hidden/a")))));
    bulk.put(KEY, "newer");

    assertEquals(REFUSED, bulk.ask(0, page(1, "saved", List.of(KEY))));
    assertEquals(value("newer"), bulk.read(1, KEY));
    cluster.assertClean();
  }

  @RuleTest(Rule.INGEST_AT_ALL_VOTERS)
  void aPageWithARivalIsNotDone(Set<Rule> rules) {
    start(WorldSettings.of(1, 3), rules);
    leaveAtHostOne(page(1, "of another backup", List.of(KEY)));

    assertEquals(REFUSED, bulk.ask(0, page(2, "saved", List.of(KEY))));
  }

  @Test
  void aPageAtOneVoterIsNotReadAloneAndIsComparedInTheEnd() {
    start(WorldSettings.of(Seeds.any(), 3), Rule.ALL);
    leaveAtHostOne(page(1, "saved", List.of(KEY)));
    assertFalse(isStable());

    Outcome read = bulk.ask(1, Request.of(new Operation.Get(KEY, Consistency.ONE)));

    assertFalse(Cluster.found(read).isPresent() && isAbsentAt(0, 2), "only what is chosen is read");
    cluster.await(BulkCluster.SOON, "stable", this::isStable);
    assertTrue(IntStream.range(0, 3).allMatch(n -> bulk.held(n, KEY).record().isPresent()));
  }

  /// The next restore waits for a stable cluster, and then deletes the keys that a quorum has.
  @Test
  void afterAnAbandonedRestoreTheClusterIsStableOnlyWhenAQuorumHasAllItsKeys() {
    start(WorldSettings.of(Seeds.any(), 3), Rule.ALL);
    leaveAtHostOne(page(1, "abandoned", List.of(KEY)));
    IntStream.range(0, 3).forEach(cluster::crash);
    List.of(0, 2).forEach(host -> cluster.world.apply(new Fault.Restart(host)));
    for (int second = 0; second < 30; second++) {
      cluster.run(Duration.ofSeconds(1));
      assertFalse(isStable());
    }
    assertEquals(REFUSED, bulk.ask(0, page(2, "", List.of())));

    cluster.world.apply(new Fault.Restart(1));
    cluster.await(BulkCluster.SOON, "stable", this::isStable);

    assertFalse(isAbsentAt(0) || isAbsentAt(2));
    bulk.change(Cluster.delete(KEY));
    bulk.open();
    cluster.run(Duration.ofSeconds(10));
    assertEquals(Optional.empty(), bulk.read(1, KEY));
  }

  @RuleTest(Rule.INGEST_UNDER_ONE_MAP)
  void aNodeThatMissedTheOpeningAddsNoKey(Set<Rule> rules) {
    start(WorldSettings.of(1, 3), rules);
    cluster.world.apply(new Fault.Split(List.of(List.of(0, 1), List.of(2))));
    bulk.open();
    cluster.world.ask(cluster.world.host(2), page(1, "saved", List.of(KEY)), _ -> {});
    cluster.run(Duration.ofMillis(100));

    cluster.world.apply(new Fault.Heal());
    cluster.run(Duration.ofSeconds(30));

    assertTrue(isAbsentAt(0, 1, 2));
  }

  @Test
  void aPageThatArrivesAfterTheOpeningIsRefused() {
    start(WorldSettings.of(Seeds.any(), 3), Rule.ALL);
    List<Runnable> late = recordPages();
    leaveAtHostOne(page(1, "saved", List.of(KEY)));
    bulk.open();
    cluster.run(Duration.ofSeconds(1));
    bulk.change(Cluster.put(KEY, "newer", new Condition.Always()));

    List.copyOf(late).forEach(Runnable::run);

    assertEquals(REFUSED, bulk.ask(0, page(1, "saved", keys(1))));
    assertEquals(value("newer"), bulk.read(2, KEY));
    cluster.assertClean();
  }

  /// As the command does, a refused page is written key by key. Some keys are deleted afterwards,
  /// and in the end all pages arrive once more.
  @ParameterizedTest
  @CsvSource({"3, 3", "3, 3", "4, 3", "5, 3", "5, 5", "6, 5"})
  void faultsCostOnlyTime(int hosts, int replicas) {
    start(
        WorldSettings.of(Seeds.any() + 10L * hosts + replicas, hosts).withReplication(replicas),
        Rule.ALL);
    List<Runnable> again = recordPages();
    Map<Key, Optional<Value>> expected = new TreeMap<>();
    int disturbed = cluster.random.nextInt(5);
    for (int page = 0; page < 8; page++) {
      if (page == disturbed) {
        cluster.world.after(Duration.ofMillis(cluster.random.nextInt(8)), bulk::disturb);
      }
      List<Key> keys = keys(page);
      if (!(bulk.ask(0, page(1, "saved", keys)) instanceof Outcome.PageStored)) {
        keys.forEach(key -> insist(Cluster.put(key, "saved", new Condition.Always())));
      }
      keys.forEach(key -> expected.put(key, value("saved")));
      insist(Cluster.delete(keys.getFirst()));
      expected.put(keys.getFirst(), Optional.empty());
    }
    cluster.world.apply(new Fault.Heal());
    cluster.run(Duration.ofSeconds(20));
    List.copyOf(again).forEach(Runnable::run);
    bulk.open();

    cluster.await(BulkCluster.SOON, "stable", this::isStable);
    expected.forEach((key, value) -> assertEquals(value, bulk.read(0, key), key + " " + cluster));
    cluster.assertClean();
  }

  private void insist(Operation change) {
    cluster.await(
        BulkCluster.SOON,
        "the change is done",
        () -> {
          Outcome outcome = bulk.ask(0, Request.of(change).asRestore(true));
          return outcome instanceof Outcome.Done || outcome instanceof Outcome.Refused;
        });
  }

  private void start(WorldSettings settings, Set<Rule> rules) {
    bulk = new BulkCluster(settings, rules, true, Host.Release.THIS);
    cluster = bulk.cluster;
    cluster.await(BulkCluster.SOON, "stable", this::isStable);
  }

  private boolean isStable() {
    return cluster.node(0).maps().summary().isStableIn(cluster.node(0).maps().epoch());
  }

  /// Host 0 coordinates a page. The disk of host 2 fills up after the first phase.
  private void leaveAtHostOne(IngestRequest page) {
    cluster.world.observe(
        new Observer() {
          private boolean isFull;

          @Override
          public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
            if (!isFull
                && host.number() == 2
                && effect instanceof Effect.Send(_, Envelope envelope)
                && envelope.message() instanceof Message.OfRegister(RegisterMessage.Ingested _)) {
              isFull = true;
              cluster.world.after(
                  Duration.ZERO, () -> cluster.world.apply(new Fault.FullDisk(2, false)));
            }
          }
        });
    assertEquals(REFUSED, bulk.ask(0, page));
    cluster.world.apply(new Fault.FreeDisk(2));
    cluster.run(Duration.ofSeconds(2));
    assertTrue(isAbsentAt(0, 2) && !isAbsentAt(1));
  }

  /// Collects what delivers each message with values once more.
  private List<Runnable> recordPages() {
    List<Runnable> deliveries = new ArrayList<>();
    cluster.world.observe(
        new Observer() {
          @Override
          public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
            if (effect instanceof Effect.Send(Peer to, Envelope envelope)
                && envelope.message() instanceof Message.OfRegister(RegisterMessage.Ingest _)) {
              var from = new Peer(host.id(), host.address());
              cluster.world.hosts().stream()
                  .filter(each -> each.id().equals(to.id()))
                  .forEach(
                      each -> deliveries.add(() -> cluster.world.inject(each, from, envelope)));
            }
          }
        });
    return deliveries;
  }

  private boolean isAbsentAt(int... hosts) {
    return IntStream.of(hosts).allMatch(host -> bulk.held(host, KEY).record().isEmpty());
  }

  private static List<Key> keys(int page) {
    return IntStream.range(10, 30).mapToObj(n -> new Key(page + "/" + n)).toList();
  }

  private static IngestRequest page(long restore, String value, List<Key> keys) {
    return new IngestRequest(
        restore, keys.stream().map(key -> new InitialValue(key, Cluster.value(value), 0)).toList());
  }

  private static Optional<Value> value(String text) {
    return Optional.of(Cluster.value(text));
  }
}
