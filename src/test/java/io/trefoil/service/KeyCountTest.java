package io.trefoil.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Metrics;
import io.trefoil.WaitLimit;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.KeyRange;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.model.table.ValueSummary;
import io.trefoil.core.operation.Outcome;
import io.trefoil.runtime.ScriptedFacades;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.runtime.view.KeysView;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Counts in a store with the keys `k00000` to `k29999`, whose replicas count nothing. Each page
/// takes longer than the timeout of the whole request.
class KeyCountTest {

  private static final int PARTITIONS = 32;
  private static final List<Key> KEYS =
      IntStream.range(0, 30_000).mapToObj(i -> new Key("k%05d".formatted(i))).toList();

  private final Vertx vertx = Vertx.vertx();
  private final List<Meter> meters = Metrics.globalRegistry.getMeters();
  private int readInOrder;
  private int readByPartition;

  @AfterEach
  void close() {
    vertx.close();
    Metrics.globalRegistry.getMeters().stream()
        .filter(meter -> !meters.contains(meter))
        .forEach(Metrics.globalRegistry::remove);
  }

  @ParameterizedTest
  @CsvSource({"'', , , 30000", "k1, , , 10000", "k, k00100, k25000, 24900", "k1, , k17777, 7777"})
  void mostOfALargeRangeIsCountedByPartition(String prefix, String start, String end, int keys) {
    assertEquals(new KeyCount(keys, 7L * keys), count(prefix, start, end));
    assertEquals(250 + 2_000, readInOrder);
    assertTrue(readByPartition < 3 * keys / 2, readByPartition + " keys were read");
  }

  @Test
  void aSmallRangeIsCountedInOrder() {
    assertEquals(1_000, count("k12", null, null).keys());
    assertEquals(0, readByPartition);

    assertEquals(2_100, count("", null, "k02100").keys());
    assertEquals(3_100, readInOrder);
  }

  private KeyCount count(String prefix, String start, String end) {
    var range =
        new KeyRange(
            Optional.ofNullable(start).map(Key::new),
            Optional.ofNullable(end).map(Key::new),
            false);
    var query =
        new KeyCursor.Query(
            new Level(prefix, "", range), Optional.empty(), Integer.MAX_VALUE, false, 0, false);
    var caller =
        new Caller(Caller.Realm.ANONYMOUS, ClientRights.ALL, TestServices.ORIGIN, () -> true, null);
    var nothing =
        new Outcome.Counted(0, 0, IntStream.range(0, PARTITIONS).boxed().toList(), List.of());
    var node = ScriptedFacades.listing(vertx, this::page, _ -> nothing, _ -> null);
    var service =
        new KeyService(
            node,
            vertx,
            ClientMemory.of(MemoryPool.within(256 << 20)),
            TestServices.settings(Map.of()));
    try (KeyCursor cursor = service.list(caller, query)) {
      return cursor.count().await().atMost(WaitLimit.MAX_WAIT);
    }
  }

  private KeysView page(Selection.ByKey asked) {
    Level level = asked.scope().level();
    KeyRange.Interval left = level.range().remaining(level.prefix(), asked.after());
    var summary = Optional.of(ValueSummary.of(Value.of(new byte[1])));
    List<ListedKey> keys =
        IntStream.range(0, KEYS.size())
            .filter(
                i ->
                    !(asked.scope() instanceof KeyScope.OfPartition(int partition))
                        || i % PARTITIONS == partition)
            .mapToObj(KEYS::get)
            .filter(key -> Key.compare(key.text(), left.lower()) >= 0)
            .takeWhile(key -> Key.compare(key.text(), left.upper()) < 0)
            .limit(asked.most())
            .map(key -> new ListedKey(key, Optional.of(new Version(Ballot.ZERO)), 0, summary))
            .toList();
    if (asked.scope() instanceof KeyScope.OfPartition) {
      readByPartition += keys.size();
    } else {
      readInOrder += keys.size();
    }
    return new KeysView(
        PARTITIONS,
        Optional.empty(),
        keys,
        keys.size() < asked.most() ? Optional.empty() : Optional.of(keys.getLast().key()));
  }
}
