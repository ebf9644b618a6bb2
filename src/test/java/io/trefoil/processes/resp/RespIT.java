package io.trefoil.processes.resp;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// The Redis port of the packaged program, with real clients. All tests share one cluster.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RespIT {

  private static RespCluster cluster;

  @BeforeAll
  static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    cluster = RespCluster.start(folder);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void jedisWorks() {
    cluster.fromEmpty(new LibrarySteps(cluster)::jedis);
  }

  @Test
  void aBackupRestoresAnyExpiry(@TempDir Path folder) {
    cluster.fromEmpty(() -> new LongExpirySteps(cluster).restore(folder));
  }

  @Test
  void scriptsAreKnownAtEveryNode() {
    cluster.fromEmpty(new ScriptSteps(cluster)::atEveryNode);
  }

  @Test
  void scriptsNeedTheirOwnRightAndThatForTheirKey() {
    cluster.fromEmpty(new ScriptSteps(cluster)::rights);
  }

  @Test
  void scriptsAreStoredWithinALimit() {
    cluster.fromEmpty(new ScriptSteps(cluster)::limits);
  }

  @Test
  void lettuceWorks() {
    cluster.fromEmpty(new LibrarySteps(cluster)::lettuce);
  }

  @Test
  void redissonWorks() {
    cluster.fromEmpty(() -> RedissonSteps.run(cluster));
  }

  @Test
  void watchesAndBackupsHandleAllTypes(@TempDir Path folder) {
    cluster.fromEmpty(new CollectionSteps(cluster, folder)::watchGetBackupAndRestore);
  }

  @Test
  void theClientOfQuarkusWorks() {
    cluster.fromEmpty(new LibrarySteps(cluster)::quarkus);
  }

  @Test
  void commandsOnSeveralKeysWork() {
    cluster.fromEmpty(new KeyspaceSteps(cluster)::severalKeys);
  }

  @Test
  void watchSeesAKeyThatCameAndWent() {
    cluster.fromEmpty(new KeyspaceSteps(cluster)::watchOfAnAbsentKey);
  }

  @Test
  void aMissingRightForOneKeyLeavesAllUnchanged() {
    cluster.fromEmpty(new KeyspaceSteps(cluster)::prefixes);
  }

  @Test
  void aReaderScansThroughAllNodesAndNobodySeesItsCursors() {
    cluster.fromEmpty(new KeyspaceSteps(cluster)::scan);
  }

  @Test
  void backupsHaveEscapedKeysAndLongExpiries(@TempDir Path folder) {
    cluster.fromEmpty(() -> new KeyspaceSteps(cluster).backup(folder));
  }

  @Test
  @Order(Integer.MAX_VALUE - 1)
  void aStoppedNodeAnswersAllThatItHasBegun() throws IOException {
    new StoppingSteps(cluster).run();
  }

  /// The last one, because it leaves a node dead.
  @Test
  @Order(Integer.MAX_VALUE)
  void killedNodesLoseNoIncrementAndGiveNoLockTwice() throws Exception {
    new FailoverSteps(cluster).run();
  }
}
