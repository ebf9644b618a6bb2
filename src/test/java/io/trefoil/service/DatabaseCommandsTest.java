package io.trefoil.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Metrics;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.trefoil.WaitLimit;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.KeyRange;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.operation.CountRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.Reply;
import io.trefoil.resp.ErrorReplies;
import io.trefoil.resp.PortCommand;
import io.trefoil.resp.Session;
import io.trefoil.resp.SessionServices;
import io.trefoil.resp.keyspace.KeyspaceCommands;
import io.trefoil.runtime.ScriptedFacades;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.runtime.view.KeysView;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The commands on all keys of a database, with the real service and a node that fails on demand.
class DatabaseCommandsTest {

  private static final Outcome.Reason NO_QUORUM = new Outcome.Reason.NoQuorum(List.of());
  private static final Record RECORD =
      Record.of(
          new Version(new Ballot(1, HybridTimestamp.ofMillis(1), new NodeId(1), 0)),
          Value.of(new byte[0]));

  private final Vertx vertx = Vertx.vertx();
  private final List<Meter> meters = Metrics.globalRegistry.getMeters();
  private final ClientMemory memory = ClientMemory.of(MemoryPool.within(256 << 20));
  private final NavigableSet<Key> keys = new ConcurrentSkipListSet<>();
  private final AtomicInteger pagesLeft = new AtomicInteger(Integer.MAX_VALUE);
  private Function<Key, Outcome> write = this::delete;
  private Session session;

  @BeforeEach
  void connect() {
    TrefoilSettings settings = TestServices.settings(Map.of());
    var node =
        ScriptedFacades.listing(
            vertx, this::page, this::count, each -> write.apply(each.operation().key()));
    var log = new AccessLog();
    var service = new KeyService(node, vertx, memory, settings);
    var tokens =
        new Authenticator(
            settings, log, new IdentityProvider(null, settings, ConfigProvider.getConfig()));
    var services =
        new SessionServices(
            service,
            memory,
            new Computations(vertx, memory),
            settings,
            tokens,
            null,
            log,
            new BulkAnnouncements(node, log, vertx),
            null,
            null,
            null);
    session =
        new Session(
            services,
            1,
            SocketAddress.inetSocketAddress(1, "127.0.0.1"),
            GlobalEventExecutor.INSTANCE);
  }

  @AfterEach
  void close() {
    vertx.close();
    Metrics.globalRegistry.getMeters().stream()
        .filter(meter -> !meters.contains(meter))
        .forEach(Metrics.globalRegistry::remove);
    assertEquals(0, memory.answers().used());
  }

  @Test
  void byDefaultTheKeysOfHttpClientsAreNotFlushed() {
    fill(0, 3);
    assertError("FLUSHDB", "ERR .*trefoil.resp.flush-all.*");
    fill(10, 2);
    fill(1, 600);
    assertError("FLUSHALL ASYNC", "ERR .*trefoil.resp.flush-all.*");
    assertError("FLUSHDB SYNC ASYNC", "ERR syntax error");
    assertEquals(605, keys.size());

    assertEquals(Reply.OK, run("FLUSHDB async"));
    assertEquals(5, keys.size());
  }

  @Test
  void theSizeHasTheNamesAroundAndAmongTheReservedKeys() {
    fill(1, 2);
    session.select(0);
    Stream.of("", "trefoil", "trefoil.z", "trefoil/", "trefoil/a", "trefoil0", "z")
        .forEach(name -> keys.add(session.stored(Bytes.of(name))));
    Stream.of("trefoil/", "trefoil/a", "trefoil/resp/0/a").map(Key::new).forEach(keys::add);
    assertEquals(Reply.of(7), run("DBSIZE"));

    pagesLeft.set(1);
    assertError("DBSIZE", "NOTDONE .*");
  }

  @Test
  void aListingThatBreaksOffIsAnError() {
    fill(1, 5_000);
    for (String command : List.of("KEYS *", "DBSIZE", "FLUSHDB")) {
      pagesLeft.set(1);
      assertError(command, (command.equals("FLUSHDB") ? "UNKNOWN" : "NOTDONE") + " .*replicas.*");
    }
    assertError("SCAN 0", "NOTDONE .*");
    assertError("FLUSHDB", "NOTDONE .*");
  }

  @Test
  void aFailedWriteIsUnknownOnlyIfKeysMayBeGone() {
    fill(1, 300);
    write = _ -> new Outcome.NotDone(NO_QUORUM);
    assertError("FLUSHDB", "NOTDONE .*");
    write = _ -> new Outcome.Unknown(NO_QUORUM);
    assertError("FLUSHDB", "UNKNOWN .*");
    assertError("SCAN 0", "NOTDONE .*");
    write = key -> key.equals(keys.first()) ? new Outcome.NotDone(NO_QUORUM) : delete(key);
    assertError("FLUSHDB", "UNKNOWN .*");
  }

  @Test
  @Tag("slow")
  void manyKeysAreNeitherHeldAtOnceNorReadWithoutNeed() {
    fill(0, 3);
    fill(1, 130_000);
    assertEquals(Reply.of(130_000), run("DBSIZE"));
    assertError("KEYS *", "ERR too many keys .* use SCAN");

    pagesLeft.set(1);
    assertEquals(Reply.array(Reply.of("99999")), run("KEYS 99999*"));
    pagesLeft.set(3);
    session.select(0);
    assertEquals(Reply.of(3), run("DBSIZE"));
  }

  private void fill(int database, int count) {
    session.select(database);
    IntStream.range(0, count).forEach(i -> keys.add(session.stored(Bytes.of(i))));
  }

  private void assertError(String line, String pattern) {
    String error = ErrorReplies.of(assertThrows(RuntimeException.class, () -> run(line))).text();
    assertTrue(error.matches(pattern), line + ": " + error);
  }

  private Reply run(String line) {
    List<Bytes> words = Stream.of(line.split(" ")).map(Bytes::of).toList();
    var named =
        KeyspaceCommands.commands().stream().filter(each -> words.getFirst().is(each.name()));
    var body = (PortCommand.Alone) named.findFirst().orElseThrow().body();
    return body.function().apply(session, words).await().atMost(WaitLimit.MAX_WAIT);
  }

  private Outcome delete(Key key) {
    keys.remove(key);
    return new Outcome.Done(RECORD.version(), 2);
  }

  private Outcome count(CountRequest asked) {
    if (pagesLeft.decrementAndGet() < 0) {
      return new Outcome.NotDone(NO_QUORUM);
    }
    long found = keys.stream().filter(asked.keys()::contains).count();
    return new Outcome.Counted(found, 0, List.of(), List.of());
  }

  private KeysView page(Selection.ByKey asked) {
    if (pagesLeft.decrementAndGet() < 0) {
      return KeysView.failed(1, NO_QUORUM);
    }
    Level level = asked.scope().level();
    KeyRange.Interval wanted = level.range().remaining(level.prefix(), asked.after());
    List<ListedKey> page =
        asked.after().map(key -> keys.tailSet(key, false)).orElse(keys).stream()
            .filter(key -> Key.compare(key.text(), wanted.lower()) >= 0)
            .takeWhile(key -> Key.compare(key.text(), wanted.upper()) < 0)
            .limit(asked.most())
            .map(key -> ListedKey.of(key, RECORD))
            .toList();
    Optional<Key> next = page.stream().skip(asked.most() - 1).map(ListedKey::key).findFirst();
    return new KeysView(1, Optional.empty(), page, next);
  }
}
