package io.trefoil.runtime.host;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.core.machine.Event;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Operation.Get;
import io.trefoil.core.operation.Operation.Put;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Outcome.Done;
import io.trefoil.core.operation.Outcome.Found;
import io.trefoil.core.operation.Outcome.NotDone;
import io.trefoil.core.operation.Outcome.Reason;
import io.trefoil.core.operation.Outcome.Refused;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import io.trefoil.runtime.CapturedLog;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.TestCluster;
import io.trefoil.runtime.observe.NodeMetrics;
import io.trefoil.runtime.settings.FixedSettings;
import io.trefoil.runtime.settings.TrefoilSettings.Engine;
import io.trefoil.runtime.view.ClusterEvent;
import io.trefoil.runtime.view.ClusterView;
import io.trefoil.runtime.view.ClusterView.Member;
import io.trefoil.runtime.view.KeyView;
import io.trefoil.storage.StoreSettings;
import io.trefoil.storage.rocks.RocksStore;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class NodeVerticleTest {

  private static final Key APPLE = new Key("apple");
  private static final Value RED = Value.of(new byte[] {1, 2, 3});

  @TempDir Path folder;

  @Test
  void threeNodesFormAClusterAndServeEachOthersWrites() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.ROCKSDB, folder, "a", "b", "c")) {
      cluster.startAll();

      Done written = assertInstanceOf(Done.class, cluster.insist("a", put(RED)));

      for (String reader : List.of("a", "b", "c")) {
        Found found = assertInstanceOf(Found.class, cluster.insist(reader, get()));
        assertEquals(Optional.of(RED), found.record().orElseThrow().value());
        assertEquals(written.version(), found.record().orElseThrow().version());
      }
      assertInstanceOf(
          Refused.class, cluster.insist("b", new Put(APPLE, RED, new Condition.Absent())));
      assertEquals(List.of(), cluster.broken);
    }
  }

  @Test
  void aDefectInATransactionReachesTheLogAndChangesNothing() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a");
        var log = new CapturedLog(NodeVerticle.class)) {
      cluster.startAll();
      var defective =
          new OperationList(
              List.of(Request.of(put(RED)), Request.of(new Operation.Inspect(APPLE))));

      assertEquals(
          new Outcome.Invalid(ChangeResult.Cause.PROGRAM_FAILED), cluster.insist("a", defective));

      assertTrue(
          log.causes.toString().contains("not allowed in a transaction"), log.lines::toString);
      assertEquals(Optional.empty(), ((Found) cluster.insist("a", get())).record());
      assertEquals(List.of(), cluster.broken);
    }
  }

  @Test
  void aNodeThatIsShutDownSavesItsSumsForTheNextRun() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.ROCKSDB, folder, "a")) {
      cluster.startAll();
      cluster.stop("a");
    }

    var settings = new StoreSettings(folder.resolve("a"), "orchard", 0);
    try (var store = RocksStore.open(settings, WireStoreCodecs.create(), new SecureRandom())) {
      SavedReplicas saved = store.recovered().saved().orElseThrow();
      assertEquals(store.recovered().run() - 1, saved.run());
      assertFalse(saved.replicas().isEmpty());
    }
  }

  @Test
  void valuesOfAMebibyteTravelBetweenNodes() throws Exception {
    byte[] bytes = new byte[1 << 20];
    new java.util.Random(1).nextBytes(bytes);
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c")) {
      cluster.startAll();

      assertInstanceOf(Done.class, cluster.insist("a", put(Value.of(bytes))));

      Found found = assertInstanceOf(Found.class, cluster.insist("c", get()));
      assertEquals(Optional.of(Value.of(bytes)), found.record().orElseThrow().value());
    }
  }

  @Test
  void whatOneMemberRefusesIsInTheSummaryOfAnother() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c")) {
      cluster.startAll();
      var asked = cluster.facade("a");
      await()
          .atMost(WaitLimit.MAX_WAIT)
          .until(
              () -> {
                NodeMetrics.overloaded(cluster.meters.get("b")).increment(100);
                return cluster.get(asked.gatherReports().chain(asked::cluster)).summary();
              },
              summary ->
                  summary.message().startsWith("The cluster is overloaded")
                      && summary.reason().contains("429 or NOTDONE at b"));
    }
  }

  @Test
  void viewsNameEveryMemberAndEveryReplica() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c")) {
      cluster.startAll();
      cluster.insist("a", put(RED));
      ClusterView view =
          await()
              .atMost(WaitLimit.MAX_WAIT)
              .until(() -> cluster.get(cluster.facade("b").cluster()), ClusterView::stable);

      assertEquals("orchard", view.name());
      assertEquals(1, view.epoch());
      assertEquals(64, view.partitions().total());
      assertEquals(64, view.partitions().fullyReplicated());
      assertEquals(3, view.council().size());
      assertEquals(3, view.members().size());
      for (Member member : view.members()) {
        assertEquals(Optional.of(MemberState.ALIVE), member.state());
        assertEquals(64, member.replicas());
        assertEquals(cluster.peer(member.name()).toString(), member.peer());
      }

      KeyView key =
          await()
              .atMost(WaitLimit.MAX_WAIT)
              .until(
                  () -> cluster.get(cluster.facade("c").explain(APPLE)),
                  told -> told.replicas().stream().allMatch(r -> r.version().isPresent()));
      assertEquals(3, key.replicas().size());
      assertEquals(1, key.replicas().stream().map(KeyView.Replica::version).distinct().count());
      assertTrue(key.replicas().stream().allMatch(KeyView.Replica::alive));
    }
  }

  @Test
  void nodeOnDiskComesBackWithItsDataAndItsIdentity() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.ROCKSDB, folder, "a")) {
      cluster.startAll();
      NodeId id = cluster.facade("a").id();
      cluster.insist("a", put(RED));
      cluster.stop("a");
      cluster.start("a");
      cluster.awaitReady("a");

      Found found = assertInstanceOf(Found.class, cluster.insist("a", get()));
      assertEquals(Optional.of(RED), found.record().orElseThrow().value());
      assertEquals(id, cluster.facade("a").id());
      assertEquals(1, cluster.facade("a").epoch());
    }
  }

  @Test
  void aNodeWhoseClusterHasOtherPartitionsDoesNotStart() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.ROCKSDB, folder, "a")) {
      cluster.startAll();
      cluster.stop("a");
      cluster.fix(new FixedSettings(OptionalInt.of(128), OptionalInt.empty()));

      var failure = assertThrows(CompletionException.class, () -> cluster.start("a"));
      String message = failure.getCause().getMessage();
      assertTrue(message.contains("trefoil.cluster.partitions is 128"), message);
    }
  }

  @Test
  void nodeInMemoryComesBackAsAnother() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c")) {
      cluster.startAll();
      NodeId id = cluster.facade("a").id();
      cluster.stop("a");
      cluster.start("a");

      assertNotEquals(id, cluster.facade("a").id());
    }
  }

  @Test
  void aLoneSeedNamesTheMissingSeedAndRefusesOperations() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b")) {
      cluster.start("a");
      NodeFacade facade = cluster.facade("a");
      String missing = cluster.peer("b").toString();
      await().atMost(WaitLimit.MAX_WAIT).until(() -> facade.readiness().reason().contains(missing));

      assertFalse(facade.readiness().ready());
      assertEquals(missing, facade.readiness().data().get("waitingFor"));
      assertEquals(0L, facade.readiness().data().get("epoch"));
      assertEquals(new NotDone(Reason.NotReady.NO_MAP), cluster.ask("a", put(RED)));
      assertEquals(List.of(), cluster.get(facade.explain(APPLE)).replicas());
      assertTrue(cluster.statuses.get("a").isLive());
    }
  }

  @Test
  void operationIsLoggedAtItsCoordinatorAndAtEachReplica() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c")) {
      cluster.startAll();
      cluster.writeToAll("b", put(RED));

      await().atMost(WaitLimit.MAX_WAIT).until(() -> cluster.operations.size() == 4);
      List<String> sorted = cluster.operations.stream().sorted().toList();
      assertTrue(
          sorted
              .getFirst()
              .matches(
                  "role=coordinator op=write outcome=success key=apple partition=\\d+"
                      + " version=[0-9a-f.]+ node=b micros=\\d+ client=\\S+ address=\\S+"),
          sorted.getFirst());
      assertEquals(
          List.of("a", "b", "c"),
          sorted.stream()
              .skip(1)
              .filter(line -> line.startsWith("role=replica op=write outcome=success key=apple"))
              .map(line -> line.replaceAll(".* node=(\\w+).*", "$1"))
              .sorted()
              .toList());
      assertEquals(
          1,
          cluster
              .meters
              .get("b")
              .get("trefoil.operations")
              .tag("op", "write")
              .tag("outcome", "success")
              .timer()
              .count());
    }
  }

  @Test
  void clusterEventsReachTheEventBus() throws Exception {
    List<ClusterEvent> heard = new CopyOnWriteArrayList<>();
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a")) {
      cluster
          .vertx
          .eventBus()
          .<ClusterEvent>localConsumer(NodeFacade.CLUSTER_EVENTS, m -> heard.add(m.body()));
      cluster.startAll();

      ClusterEvent adopted = ClusterEvent.of(new Event.MapAdopted(1)).orElseThrow();
      await().atMost(WaitLimit.MAX_WAIT).until(() -> heard.contains(adopted));
    }
  }

  @Test
  void takenPeerPortIsAMessageAndLeavesTheDirectoryFree() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.ROCKSDB, folder, "a")) {
      try (var socket = new java.net.ServerSocket(cluster.peer("a").port())) {
        CompletionException failure =
            assertThrows(CompletionException.class, () -> cluster.start("a"));
        String message = failure.getCause().getMessage();
        assertTrue(message.contains("trefoil.peer.port"), message);
        assertTrue(message.contains(Integer.toString(socket.getLocalPort())), message);
      }
      cluster.startAll();
    }
  }

  @Test
  void aNodeInMemorySaysThatItLeavesTheDataOnDiskAlone() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.ROCKSDB, folder, "a")) {
      cluster.start("a");
    }
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b");
        CapturedLog log = new CapturedLog(NodeVerticle.class)) {
      cluster.start("b");
      assertEquals(List.of(), log.lines.stream().filter(l -> l.contains("memory")).toList());
      cluster.start("a");
      String data = folder.resolve("a").toString();
      assertTrue(log.lines.stream().anyMatch(line -> line.contains(data)), log.lines.toString());
    }
  }

  @Test
  void stoppedNodeTakesNothingOn() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a")) {
      cluster.startAll();
      NodeFacade facade = cluster.facade("a");
      cluster.stop("a");

      Outcome outcome =
          cluster.get(facade.execute(io.trefoil.core.operation.Request.of(put(RED)), Source.HOST));
      assertEquals(new NotDone(Reason.NotReady.NOT_RUNNING), outcome);
    }
  }

  private static Operation put(Value value) {
    return new Put(APPLE, value, new Condition.Always());
  }

  private static Operation get() {
    return new Get(APPLE, Consistency.LINEARIZABLE);
  }
}
