package io.trefoil.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Metrics;
import io.smallrye.mutiny.Uni;
import io.trefoil.WaitLimit;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.ScriptedFacades;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A client leaves while the node works for it. Its requests count until the node has answered.
class AbandonedWorkTest {

  private static final int MIB = 1 << 20;
  private static final Key KEY = new Key("k");
  private static final Request READ = Request.of(new Operation.Get(KEY, Consistency.LINEARIZABLE));
  private static final KeyCursor.Query ALL_KEYS =
      new KeyCursor.Query(
          new Level("", ""), Optional.empty(), 1_000, false, WaitLimit.MAX_WAIT.toMillis(), false);

  private final Vertx vertx = Vertx.vertx();
  private final List<Meter> meters = Metrics.globalRegistry.getMeters();

  /// Each of these answers one call to the node.
  private final List<Runnable> calls = new ArrayList<>();

  private final ClientMemory memory = ClientMemory.of(MemoryPool.within(256 << 20));
  private final KeyService service =
      new KeyService(
          ScriptedFacades.waiting(vertx, calls::add),
          vertx,
          memory,
          TestServices.settings(Map.of()));
  private final Caller caller =
      new Caller(Caller.Realm.ANONYMOUS, ClientRights.ALL, TestServices.ORIGIN, () -> true, null);

  @AfterEach
  void close() {
    vertx.close();
    Metrics.globalRegistry.getMeters().stream()
        .filter(meter -> !meters.contains(meter))
        .forEach(Metrics.globalRegistry::remove);
  }

  @Test
  void aBodyCountsUntilTheNodeHasAnswered() {
    abandon(
        service.upload(
            caller,
            hold -> {
              hold.grow(MIB);
              return service.execute(caller, READ);
            }));

    assertHeldUntilAnswered(memory.requests());
  }

  @Test
  void soDoTheValuesOfABatch() {
    var read = new KeyService.Item(READ, _ -> {}, _ -> {});
    abandon(service.batch(caller, List.of(read), () -> Uni.createFrom().voidItem()));

    assertHeldUntilAnswered(memory.answers());
  }

  @Test
  void soDoesThePageOfASnapshot() {
    abandon(service.snapshot(caller, new SnapshotRequest.Take(), outcome -> outcome));

    assertHeldUntilAnswered(memory.answers());
  }

  @Test
  void aClosedListingKeepsItsPlaceAndThenAsksForNoFurtherPage() {
    int share = NodeFacade.MAX_LISTINGS / 2;
    for (int i = 0; i < share; i++) {
      try (KeyCursor keys = service.list(caller, ALL_KEYS)) {
        (i % 2 == 0 ? keys.count() : keys.nextPage(_ -> 0)).subscribe().with(_ -> {}, _ -> {});
      }
    }
    assertThrows(ProblemException.class, () -> service.list(caller, ALL_KEYS));

    answerAll();

    assertEquals(share, calls.size());
  }

  @Test
  void anExplanationKeepsItsPlace() {
    for (int i = 0; i < KeyService.MAX_EXPLAINED / 2; i++) {
      abandon(service.explain(caller, KEY));
    }
    assertThrows(ProblemException.class, () -> service.explain(caller, KEY));

    answerAll();

    abandon(service.explain(caller, KEY));
  }

  @Test
  void theInputOfAComputationCountsUntilTheWorkerIsDone() {
    var computations = new Computations(vertx, memory);
    var gate = new CompletableFuture<String>();
    computations.run("a", 0, WaitLimit.MAX_WAIT, gate::join).subscribe().with(_ -> {});

    abandon(computations.run("a", MIB, WaitLimit.MAX_WAIT, () -> "done"));
    long held = memory.answers().used();
    gate.complete("done");

    assertEquals(MIB, held);
    Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(() -> memory.answers().used() == 0);
  }

  private static void abandon(Uni<?> request) {
    request.subscribe().with(_ -> {}).cancel();
  }

  private void assertHeldUntilAnswered(Budget budget) {
    assertTrue(budget.used() >= MIB, () -> budget.used() + " bytes");
    answerAll();
    assertEquals(0, budget.used());
  }

  private void answerAll() {
    List.copyOf(calls).forEach(Runnable::run);
  }
}
