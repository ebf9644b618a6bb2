package io.trefoil.runtime.host;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.runtime.TestCluster;
import io.trefoil.runtime.settings.TrefoilSettings.Engine;
import io.trefoil.storage.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes with real disks, which are damaged while the nodes are stopped.
@Tag("slow")
class DamageWatchTest {

  private static final int KEYS = 64;

  /// Longer than a seed waits before it founds a cluster, and than two questions to the steward.
  private static final Duration A_WHILE = Duration.ofSeconds(5);

  @TempDir Path folder;

  @Test
  void aNodeServesOnUntilTheOthersCanDoWithoutItAndThenRepairsItsStore() throws IOException {
    try (TestCluster cluster = filled("a", "b", "c")) {
      cluster.stop("c");
      cluster.start("c");
      cluster.awaitReady("c");
      cluster.stop("c");
      cluster.stop("b");
      FileDamage.BIT_IN_THE_MIDDLE.applyTo(FileDamage.largest(folder.resolve("c"), ".sst"));
      cluster.start("c");
      cluster.awaitReady("c");
      for (int n = 0; n < KEYS; n++) {
        cluster.facade("c").execute(Request.of(get(n)), Source.HOST).subscribe().with(_ -> {});
      }
      until(() -> Files.exists(folder.resolve("c/damaged")));
      during(cluster.restarts::isEmpty);

      cluster.start("b");
      until(() -> cluster.restarts.contains("c"));
      cluster.stop("c");
      cluster.start("c");

      assertHealed(cluster);
      assertEquals(List.of("c"), cluster.restarts);
    }
  }

  @Test
  void aStoreThatIsSetAsideStaysUntilTheOthersAreKnownToHaveItsData() throws IOException {
    try (TestCluster cluster = filled("a", "b", "c")) {
      cluster.stop("c");
      cluster.stop("b");
      FileDamage.BIT_IN_THE_MIDDLE.applyTo(FileDamage.largest(folder.resolve("c"), ".log"));
      cluster.start("c");
      during(() -> Files.exists(folder.resolve("c/set-aside/1")));

      cluster.start("b");

      assertHealed(cluster);
    }
  }

  @Test
  void aNodeThatHasLostItsStoreFoundsNoEmptyCluster() throws IOException {
    try (TestCluster cluster = filled("c")) {
      cluster.stop("c");
      FileDamage.BIT_IN_THE_MIDDLE.applyTo(FileDamage.largest(folder.resolve("c"), ".log"));
      cluster.start("c");

      during(() -> cluster.statuses.get("c").readiness().data().get("epoch").equals(0L));
      String reason = cluster.statuses.get("c").readiness().reason();
      assertTrue(reason.contains("is set aside in " + folder.resolve("c/set-aside")), reason);
      assertFalse(reason.contains("delete"), reason);
    }
  }

  private TestCluster filled(String... names) {
    TestCluster cluster = new TestCluster(Engine.ROCKSDB, folder, names);
    cluster.startAll();
    for (int n = 0; n < KEYS; n++) {
      Operation put = new Operation.Put(key(n), value(n), new Condition.Always());
      until(() -> cluster.writeToAll("c", put) instanceof Outcome.Done);
    }
    return cluster;
  }

  /// Afterwards every key needs node c.
  private void assertHealed(TestCluster cluster) {
    until(() -> Files.notExists(folder.resolve("c/set-aside")));
    cluster.awaitReady("c");
    until(() -> cluster.meters.get("c").get("trefoil.stable").gauge().value() == 1);
    assertFalse(Files.exists(folder.resolve("c/damaged")));
    cluster.stop("a");
    for (int n = 0; n < KEYS; n++) {
      var found = assertInstanceOf(Outcome.Found.class, cluster.insist("c", get(n)));
      assertEquals(value(n), found.record().orElseThrow().value().orElseThrow());
    }
    assertEquals(List.of(), cluster.broken);
  }

  private static Operation get(int number) {
    return new Operation.Get(key(number), Consistency.LINEARIZABLE);
  }

  private static Value value(int number) {
    byte[] bytes = new byte[5_000];
    new Random(number).nextBytes(bytes);
    return Value.of(bytes);
  }

  private static Key key(int number) {
    return new Key("key" + number);
  }

  private static void until(Callable<Boolean> condition) {
    await().pollDelay(Duration.ZERO).atMost(WaitLimit.MAX_WAIT).until(condition);
  }

  private static void during(Callable<Boolean> condition) {
    await().during(A_WHILE).atMost(WaitLimit.MAX_WAIT).until(condition);
  }
}
