package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.table.CountedKeys;
import io.trefoil.core.model.table.KeyRange;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.CountRequest;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Counts and snapshots by checksums are exact, whatever happens to the cluster.
@Tag("simulation")
class BulkReadsTest {

  private final Map<Key, Value> expected = new TreeMap<>();
  private BulkCluster bulk;
  private int counted;
  private int saved;

  @ParameterizedTest
  @CsvSource({
    "3, 3, THIS",
    "4, 3, THIS",
    "5, 3, THIS",
    "5, 5, THIS",
    "6, 5, THIS",
    "4, 3, EARLIER"
  })
  void theyHaveAllAcknowledgedChanges(int hosts, int replicas, Host.Release first) {
    var settings =
        WorldSettings.of(Seeds.any() + 10L * hosts + replicas, hosts).withReplication(replicas);
    bulk = new BulkCluster(settings, Rule.ALL, false, first);
    for (int round = 0; round < 30; round++) {
      if (round == 5) {
        bulk.disturb();
      } else if (round == 18) {
        bulk.cluster.world.apply(new Fault.Heal());
      }
      IntStream.range(0, 5).forEach(_ -> changeAnyKey());
      count(bulk.cluster.anyRunning(), settings.partitions().count());
      save(bulk.cluster.anyRunning());
      bulk.cluster.run(Duration.ofMillis(bulk.cluster.random.nextInt(500)));
    }

    assertTrue(counted > 0, "partitions that were counted");
    assertTrue(saved > 0);
    bulk.cluster.assertClean();
  }

  private void changeAnyKey() {
    var key = new Key("k" + bulk.cluster.random.nextInt(60));
    String text = "x".repeat(bulk.cluster.random.nextInt(4));
    Operation change =
        text.isEmpty() ? Cluster.delete(key) : Cluster.put(key, text, new Condition.Always());
    bulk.cluster.await(
        BulkCluster.SOON,
        "the change is done",
        () -> {
          Outcome outcome = bulk.ask(0, Request.of(change));
          return outcome instanceof Outcome.Done || outcome instanceof Outcome.Refused;
        });
    expected.compute(key, (_, _) -> text.isEmpty() ? null : Cluster.value(text));
  }

  private void count(int host, int partitions) {
    var request =
        new CountRequest(
            bulk.cluster.random.nextBoolean()
                ? CountedKeys.PLAIN
                : CountedKeys.in(new KeyRange.Interval("k", "l")),
            1_000);
    if (bulk.tryAsk(host, request).orElse(null) instanceof Outcome.Counted count) {
      List<Key> keys =
          expected.keySet().stream()
              .filter(
                  key ->
                      !count
                          .uncounted()
                          .contains(bulk.cluster.world.settings().partitions().of(key)))
              .toList();
      long bytes =
          keys.stream().mapToLong(key -> key.bytes() + expected.get(key).bytes().length).sum();
      assertEquals(
          new Outcome.Counted(keys.size(), bytes, count.uncounted(), List.of()),
          count,
          bulk.cluster::toString);
      counted += partitions - count.uncounted().size();
    }
  }

  private void save(int host) {
    if (bulk.tryAsk(host, new SnapshotRequest.Take()).orElse(null)
        instanceof Outcome.SnapshotTaken taken) {
      Map<Key, Value> found = new TreeMap<>();
      var rest = Optional.of(new SnapshotRequest.Read(taken.id(), ""));
      while (rest.isPresent()
          && bulk.tryAsk(host, rest.get()).orElse(null) instanceof Outcome.SnapshotPage page) {
        page.records().forEach((key, record) -> found.put(key, record.value().orElseThrow()));
        rest = page.rest();
      }
      if (rest.isEmpty()) {
        assertEquals(expected, found, bulk.cluster::toString);
        saved++;
      }
      bulk.tryAsk(host, new SnapshotRequest.Free(taken.id()));
    }
  }
}
