package io.trefoil.runtime;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.runtime.CommandResult.Kind;
import io.trefoil.runtime.settings.TrefoilSettings.Engine;
import io.trefoil.runtime.view.AdminCommand;
import io.trefoil.runtime.view.ClusterView.Member;
import io.trefoil.runtime.view.PreviewView;
import io.trefoil.runtime.view.PreviewView.Change;
import io.trefoil.runtime.view.Release;
import io.trefoil.runtime.view.RingView;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Operators' commands to a real cluster in this process.
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class OperatorCallsTest {

  private static final Duration SOON = WaitLimit.MAX_WAIT;
  private static final int TIMEOUT_MILLIS = 120_000;

  @TempDir Path folder;

  /// Another node tells of b's writes, its admin command, its release and its clock.
  private static void awaitReportOfB(TestCluster cluster) {
    NodeFacade a = cluster.facade("a");
    await()
        .atMost(SOON)
        .until(
            () -> cluster.get(a.stats()).samples().stream().mapToDouble(s -> 2 * s.writes()).sum(),
            writes -> writes == 20);
    await()
        .atMost(SOON)
        .until(
            () ->
                cluster.get(a.timeline(0)).events().stream()
                    .map(line -> line.node() + ": " + line.message())
                    .toList(),
            lines -> lines.contains("b: The command to decommission d was accepted."));
    assertEquals(Optional.of(Release.VERSION), member(cluster, "a", "b").release());
    await().atMost(SOON).until(() -> member(cluster, "a", "b").clockOffsetMs().isPresent());
  }

  @Test
  void aMemberIsTakenOutEmptiedAndLeaves() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c", "d")) {
      cluster.startAll();
      for (int i = 0; i < 20; i++) {
        Key key = new Key("key " + i);
        cluster.ask("b", new Operation.Put(key, Value.of(new byte[100]), new Condition.Always()));
      }
      NodeFacade b = cluster.facade("b");
      await().atMost(SOON).until(() -> cluster.get(b.cluster()).stable());

      var command = new AdminCommand("decommission", Optional.of("d"), "decommission d", "ann");
      assertEquals(
          CommandResult.DONE, cluster.get(b.noted(command, b.decommission("d", TIMEOUT_MILLIS))));
      awaitReportOfB(cluster);
      await()
          .until(
              () -> member(cluster, "a", "d").status(), Optional.of(MemberStatus.LEAVING)::equals);
      await().atMost(SOON).until(() -> member(cluster, "a", "d").replicas() == 0);
      await().atMost(SOON).until(() -> cluster.get(b.cluster()).stable());
      assertEquals(Kind.REFUSED, cluster.get(b.decommission("c", TIMEOUT_MILLIS)).kind());

      Member last = await().until(() -> member(cluster, "d", "d"), own -> own.replicas() == 0);
      await()
          .until(() -> !cluster.get(cluster.facade("d").cluster()).council().contains(last.id()));

      // The others believe that it has left only if it still answers when they ask.
      assertTrue(cluster.announceDeparture("d"));
      await()
          .alias("a node that has left is not listed, although it still runs")
          .atMost(SOON)
          .until(
              () -> cluster.get(cluster.facade("a").cluster()),
              view -> view.members().stream().noneMatch(member -> member.name().equals("d")));
      cluster.stop("d");
      assertEquals(List.of("d"), cluster.get(cluster.facade("a").cluster()).decommissioned());
      assertEquals(List.of(), cluster.broken);
    }
  }

  @Test
  void everyNodeTellsWhatEachStoresAndWhichReplicasAreComplete() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c")) {
      cluster.startAll();
      Key key = new Key("apple");
      Value value = Value.of(new byte[1_000]);
      cluster.insist("a", new Operation.Put(key, value, new Condition.Always()));
      // A view lacks these figures if the steward answers late.
      List<Member> members =
          await()
              .atMost(SOON)
              .until(
                  () -> cluster.get(cluster.facade("c").cluster()).members(),
                  all -> all.stream().allMatch(m -> m.keys().equals(Optional.of(1L))));

      assertEquals(3, members.stream().filter(m -> m.bytes().orElseThrow() >= 1_000).count());
      await()
          .atMost(SOON)
          .until(
              () ->
                  cluster.get(cluster.facade("b").explain(key)).replicas().stream()
                      .allMatch(r -> r.complete().equals(Optional.of(true))));
      RingView ring = cluster.get(cluster.facade("b").ring());
      assertEquals(64, ring.replicas().size());
      assertEquals(List.of(64, 64, 64), ring.members().stream().map(s -> s.replicas()).toList());

      Change joining = new Change.Join("d", "", 1);
      PreviewView join =
          await()
              .atMost(SOON)
              .until(
                  () -> cluster.get(cluster.facade("b").preview(joining)).orElseThrow(),
                  preview -> preview.bytes().isPresent());
      assertEquals(192, join.total());
      assertTrue(join.newReplicas() > 24 && join.newReplicas() < 72, join.toString());
      assertTrue(join.bytes().orElseThrow() > 0, join.toString());
      assertEquals(
          Optional.empty(), cluster.get(cluster.facade("b").preview(new Change.Leave("x"))));
    }
  }

  @Test
  void aStopIsPreparedForOneAtATime() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.ROCKSDB, folder, "a", "b", "c")) {
      cluster.startAll();
      NodeFacade b = cluster.facade("b");
      long epoch = b.epoch();
      assertEquals(CommandResult.DONE, cluster.get(b.prepareStop("c", TIMEOUT_MILLIS)));
      CommandResult second = answerToStop(cluster, b, "a");
      assertEquals(Kind.REFUSED, second.kind());
      assertTrue(second.reason().contains("c is about to stop"), second.reason());

      cluster.announceDeparture("c");
      await()
          .alias("a node that stops tells the others")
          .until(
              () -> member(cluster, "b", "c").state(), Optional.of(MemberState.RESTARTING)::equals);
      cluster.stop("c");
      assertEquals(Kind.REFUSED, answerToStop(cluster, b, "a").kind());
      cluster.start("c");
      cluster.awaitReady("c");
      assertEquals(CommandResult.DONE, cluster.get(b.prepareStop("a", TIMEOUT_MILLIS)));
      assertEquals(epoch, b.epoch());
    }
  }

  /// Asks for a second, and again if the steward did not answer in that time.
  private static CommandResult answerToStop(TestCluster cluster, NodeFacade asked, String name) {
    return await()
        .atMost(SOON)
        .until(
            () -> cluster.get(asked.prepareStop(name, 1_000)),
            result -> !result.equals(CommandResult.UNANSWERED));
  }

  @Test
  void aCouncilThatIsWellIsNotForced() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a")) {
      cluster.startAll();
      CommandResult result = cluster.get(cluster.facade("a").forceCouncil(List.of()));
      assertEquals(
          new CommandResult(
              Kind.REFUSED, "the council still has its majority; lost members: 0 of 1"),
          result);
    }
  }

  /// No client can cause this.
  @Test
  void aPreviewThatFailsIsAnswered() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a")) {
      cluster.startAll();
      ReplyException failure =
          assertThrows(ReplyException.class, () -> cluster.get(cluster.facade("a").preview(null)));
      assertEquals(ReplyFailure.RECIPIENT_FAILURE, failure.failureType());
    }
  }

  private static Member member(TestCluster cluster, String asked, String name) {
    return cluster.get(cluster.facade(asked).cluster()).members().stream()
        .filter(member -> member.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
