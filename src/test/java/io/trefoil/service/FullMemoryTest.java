package io.trefoil.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Metrics;
import io.smallrye.mutiny.Uni;
import io.trefoil.WaitLimit;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.ScriptedFacades;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.runtime.view.KeysView;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Batches and listings of a client whose unread answers fill its share of the memory. The node
/// answers at once, so a request that is not done when its call returns is waiting for memory.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FullMemoryTest {

  private static final long TIMEOUT = WaitLimit.MAX_WAIT.toMillis();
  private static final Version VERSION =
      new Version(new Ballot(1, HybridTimestamp.ofMillis(1), new NodeId(1), 0));

  private final Vertx vertx = Vertx.vertx();
  private final List<Meter> meters = Metrics.globalRegistry.getMeters();
  private final NavigableMap<Key, Record> records = new TreeMap<>();
  private final ClientMemory memory = ClientMemory.of(MemoryPool.within(256 << 20));
  private final KeyService service =
      new KeyService(
          ScriptedFacades.listing(vertx, this::page, _ -> null, this::read),
          vertx,
          memory,
          TestServices.settings(Map.of()));
  private final Caller caller =
      new Caller(Caller.Realm.ANONYMOUS, ClientRights.ALL, TestServices.ORIGIN, () -> true, null);
  private final Budget.Hold unread = memory.answers().take(caller.client(), 32 << 20);

  @AfterEach
  void close() {
    vertx.close();
    Metrics.globalRegistry.getMeters().stream()
        .filter(meter -> !meters.contains(meter))
        .forEach(Metrics.globalRegistry::remove);
  }

  @ParameterizedTest
  @CsvSource({"32, 100, false", "33, 100, true", "5, 5000, true"})
  void onlyALargeBatchWaits(int keys, int bytes, boolean waits) {
    store(keys, bytes);

    var answer = batch();

    assertEquals(waits, !answer.isDone());
    unread.close();
    assertEquals(records.keySet().stream().map(this::found).toList(), answer.join());
  }

  @ParameterizedTest
  @CsvSource({
    "32, 100,  true,  false",
    "32, 5000, false, false",
    "5,  5000, true,  true",
    "33, 100,  true,  true",
    "33, 100,  false, true",
    "600, 100, false, true"
  })
  void onlyALargeListingWaits(int keys, int bytes, boolean values, boolean waits) {
    store(keys, bytes);

    var answer = list(values);

    assertEquals(waits, !answer.isDone());
    unread.close();
    assertEquals(List.copyOf(records.keySet()), answer.join());
  }

  @Test
  void manyBatchesAndListingsAllGetDone() {
    store(40, 1_000);
    var batches = IntStream.range(0, 100).mapToObj(_ -> batch()).toList();
    var listings = IntStream.range(0, 100).mapToObj(_ -> list(true)).toList();
    assertFalse(batches.getFirst().isDone());

    unread.close();

    var all = records.keySet().stream().map(this::found).toList();
    batches.forEach(each -> assertEquals(all, each.join()));
    listings.forEach(each -> assertEquals(40, each.join().size()));
  }

  @Test
  @Tag("slow")
  void whatFindsNoMemoryInTimeIsRefused() {
    store(2, 10_000);
    var batch = batch();
    var listing = list(true);

    assertEquals(found(records.firstKey()), batch.join().getFirst());
    assertEquals(
        ProblemKind.OVERLOADED, assertInstanceOf(Problem.class, batch.join().getLast()).kind());
    assertInstanceOf(
        ProblemException.class, assertThrows(CompletionException.class, listing::join).getCause());
  }

  private void store(int keys, int bytes) {
    for (int i = 0; i < keys; i++) {
      records.put(new Key("k" + i), Record.of(VERSION, Value.of(new byte[bytes])));
    }
  }

  /// Reads all keys, and gives an outcome or a problem for each.
  private CompletableFuture<List<Object>> batch() {
    List<Object> answers = new ArrayList<>();
    var items =
        records.keySet().stream()
            .map(key -> Request.of(new Operation.Get(key, Consistency.LINEARIZABLE)))
            .map(read -> new KeyService.Item(read.within(TIMEOUT), answers::add, answers::add))
            .toList();
    return service
        .batch(caller, items, () -> Uni.createFrom().item(answers))
        .subscribeAsCompletionStage();
  }

  private CompletableFuture<List<Key>> list(boolean values) {
    List<Key> keys = new ArrayList<>();
    var query =
        new KeyCursor.Query(new Level("", ""), Optional.empty(), 1_000, values, TIMEOUT, false);
    return service
        .list(caller, query)
        .nextPage(
            entry -> {
              var listed = (KeyCursor.KeyEntry) entry;
              keys.add(listed.key());
              return 100 + listed.value().map(value -> value.bytes().length).orElse(0);
            })
        .replaceWith(keys)
        .subscribeAsCompletionStage();
  }

  private Outcome read(Request request) {
    return found(request.operation().key());
  }

  private Outcome found(Key key) {
    return new Outcome.Found(Optional.of(records.get(key)), 0);
  }

  private KeysView page(Selection.ByKey asked) {
    List<ListedKey> page =
        asked.after().map(key -> records.tailMap(key, false)).orElse(records).entrySet().stream()
            .limit(asked.most())
            .map(each -> ListedKey.of(each.getKey(), each.getValue()))
            .toList();
    Optional<Key> next = page.stream().skip(asked.most() - 1).map(ListedKey::key).findFirst();
    return new KeysView(1, Optional.empty(), page, next);
  }
}
