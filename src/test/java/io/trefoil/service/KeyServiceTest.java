package io.trefoil.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Metrics;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.ScriptedFacades;
import io.trefoil.runtime.access.ClientRights;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyServiceTest {

  private static final int READS = 100;
  private static final Outcome NO_QUORUM =
      new Outcome.NotDone(new Outcome.Reason.NoQuorum(List.of()));

  private final Vertx vertx = Vertx.vertx();
  private final List<Meter> meters = Metrics.globalRegistry.getMeters();

  /// The time that each group of reads was given, in milliseconds.
  private final List<Long> given = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    vertx.close();
    Metrics.globalRegistry.getMeters().stream()
        .filter(meter -> !meters.contains(meter))
        .forEach(Metrics.globalRegistry::remove);
  }

  @Test
  void allReadsOfABatchShareItsTimeout() {
    readWithoutQuorum(300, millis -> millis);

    assertTrue(given.stream().mapToLong(Long::longValue).sum() <= 300, given::toString);
  }

  @Test
  void keysWithoutAQuorumLeaveTimeForTheOthers() {
    readWithoutQuorum(60_000, _ -> 1);

    assertTrue(given.get(0) <= 30_000 && given.get(1) <= 10_000, given::toString);
  }

  /// @param delay how long the node takes, of the time that it is given
  private void readWithoutQuorum(long timeoutMillis, LongUnaryOperator delay) {
    var node =
        ScriptedFacades.executing(
            vertx,
            reads -> {
              given.add(reads.getFirst().timeoutMillis());
              return Uni.createFrom()
                  .item(Collections.nCopies(reads.size(), NO_QUORUM))
                  .onItem()
                  .delayIt()
                  .by(Duration.ofMillis(delay.applyAsLong(given.getLast())));
            });
    List<Object> answers = new CopyOnWriteArrayList<>();
    var items =
        IntStream.range(0, READS)
            .mapToObj(
                i -> Request.of(new Operation.Get(new Key("k" + i), Consistency.LINEARIZABLE)))
            .map(
                read -> new KeyService.Item(read.within(timeoutMillis), answers::add, answers::add))
            .toList();
    var caller =
        new Caller(Caller.Realm.ANONYMOUS, ClientRights.ALL, TestServices.ORIGIN, () -> true, null);

    new KeyService(
            node,
            vertx,
            ClientMemory.of(MemoryPool.within(256 << 20)),
            TestServices.settings(Map.of()))
        .batch(caller, items, () -> Uni.createFrom().voidItem())
        .await()
        .atMost(Duration.ofMinutes(2));

    assertEquals(READS, answers.size());
  }
}
