package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.runtime.view.Readiness;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.workload.Clients;
import io.trefoil.simulation.workload.ColdRestart;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Nodes that have just started, or are behind a slow link.
@Tag("simulation")
class SlowStartTest {
  private static final Duration NEVER_WARM = Duration.ofDays(1);

  private Cluster cluster;

  @RuleTest(Rule.START_SLOWLY)
  void clientsDoNotNoticeAColdNode(Set<Rule> rules) {
    cluster = Cluster.ready(WorldSettings.of(Seeds.any(), 3).inProduction(), rules);
    var restart = new ColdRestart(false);
    restart.start(new Clients(cluster.world, cluster.history, Cluster.TIMEOUT_MILLIS));
    cluster.run(restart.minDuration());
    assertEquals(Optional.empty(), restart.check());
    cluster.assertClean();
  }

  @Test
  void aNodeThatStaysColdServesAtOnceAndIsReadyAfterTheLimit() {
    begin(Rule.ALL);
    restartCold(0);
    cluster.run(Duration.ofSeconds(85));
    Readiness readiness = Readiness.of(cluster.node(0), Optional.empty());
    assertFalse(readiness.ready());
    assertTrue(readiness.canServe());
    assertFalse(readiness.draining().canServe());
    assertTrue(readiness.reason().contains("warming up"), readiness.reason());
    assertInstanceOf(Outcome.Done.class, write(0, "k"));
    cluster.await(Duration.ofSeconds(8), "the wait ends", cluster.node(0)::isReady);
  }

  @Test
  void aJoiningNodeHasTheWholeLimitAfterItsCopy() {
    begin(Rule.ALL);
    IntStream.range(0, 200).forEach(i -> write(1, "k" + i));
    cluster.crash(2);
    cluster.world.apply(new Fault.Wipe(2));
    restartCold(2);
    cluster.world.apply(new Fault.SlowDisk(2, 5_000));
    cluster.await(Duration.ofSeconds(60), "the copy begins", () -> isCopying(2));
    cluster.run(Duration.ofSeconds(8));
    assertTrue(isCopying(2));
    cluster.await(Duration.ofMinutes(5), "the copy ends", () -> !isCopying(2));

    cluster.run(Duration.ofSeconds(85));

    assertTrue(Readiness.of(cluster.node(2), Optional.empty()).isStarting());
    cluster.await(Duration.ofSeconds(10), "the wait ends", cluster.node(2)::isReady);
  }

  @Test
  void theLimitIsShorterWhenNoNodeCanTakeTheClients() {
    begin(Rule.ALL);
    IntStream.range(0, 3).forEach(this::restartCold);
    cluster.run(Duration.ofSeconds(25));
    assertEquals(0, readyNodes());
    cluster.run(Duration.ofSeconds(10));
    assertEquals(3, readyNodes());
  }

  @Test
  void afterACleanStopANodeIsReadyOnlyWithWhatItHasMissed() {
    begin(Rule.ALL);
    cluster.world.apply(new Fault.Stop(0, false));
    cluster.run(Duration.ofSeconds(1));
    IntStream.range(0, 200).forEach(i -> write(1, "k" + i));
    cluster.world.apply(new Fault.SlowDisk(0, 200));
    cluster.world.apply(new Fault.Restart(0));
    cluster.await(Duration.ofSeconds(30), "it is ready", cluster.node(0)::isReady);
    assertEquals(List.of(), cluster.node(0).stabilizer().neverComplete());
    assertEquals(200, cluster.node(0).registers().keys());
  }

  @Test
  void noOtherNodeMayStopWhileOneIsStarting() {
    begin(Rule.ALL);
    restartCold(2);
    cluster.run(Duration.ofSeconds(20));
    assertEquals(Optional.of("n2 has just started, and is not ready yet"), refusalToStop(1));
    cluster.world.tell(cluster.world.host(2), new Notice.WarmedUp());
    cluster.run(Duration.ofSeconds(2));
    assertEquals(Optional.empty(), refusalToStop(2));
  }

  @RuleTest(Rule.DEPRIORITIZE_ON_REQUEST)
  void oneSlowLinkDoesNotSlowDownTheOtherNodes(Set<Rule> rules) {
    begin(rules);
    delayLinksOf(2, 30);
    for (int i = 0; i < 30; i++) {
      List<Optional<Outcome>> answers = new ArrayList<>();
      cluster.begin(i % 2, Cluster.put(new Key("k" + i), "v", new Condition.Always()), answers);
      cluster.run(Duration.ofMillis(55));
      assertEquals(1, answers.size(), "write " + i);
    }
    assertEquals(List.of(2), spared());
    assertEquals(3, readyNodes());
    assertInstanceOf(Outcome.Done.class, write(2, "k"));

    delayLinksOf(2, 1);
    assertEquals(List.of(), spared());
  }

  @Test
  void nobodyIsSparedWhenAllLinksAreSlow() {
    begin(Rule.ALL);
    delayLinksOf(2, 30);
    delayLinksOf(1, 30);
    assertEquals(List.of(), spared());
  }

  private void begin(Set<Rule> rules) {
    cluster = Cluster.ready(WorldSettings.of(Seeds.any(), 3), rules);
  }

  private void restartCold(int host) {
    cluster.crash(host);
    cluster.world.apply(new Fault.ColdStart(host, 1, NEVER_WARM));
  }

  private boolean isCopying(int host) {
    return Readiness.of(cluster.node(host), Optional.empty()).isCopying();
  }

  private long readyNodes() {
    return IntStream.range(0, 3).filter(host -> cluster.node(host).isReady()).count();
  }

  private Outcome write(int host, String key) {
    return cluster.ask(host, Cluster.put(new Key(key), "v", new Condition.Always()));
  }

  private Optional<String> refusalToStop(long number) {
    cluster.said.clear();
    cluster.world.tell(
        cluster.world.host(0), new Notice.Commanded(new Command.PrepareStop(number, "n1")));
    cluster.run(Duration.ofSeconds(1));
    for (Cluster.Said said : cluster.said) {
      if (said.event() instanceof Event.CommandAnswered(_, var refusal)) {
        return refusal;
      }
    }
    throw new AssertionError("the steward has not answered");
  }

  private void delayLinksOf(int host, int millis) {
    var link = LinkQuality.GOOD.taking(Duration.ofMillis(millis), Duration.ofMillis(millis));
    for (int other = 0; other < 3; other++) {
      cluster.world.apply(new Fault.Link(host, other, link));
      cluster.world.apply(new Fault.Link(other, host, link));
    }
    cluster.run(Duration.ofSeconds(20));
  }

  /// The nodes that node 0 spares.
  private List<Integer> spared() {
    return IntStream.range(0, 3)
        .filter(
            n ->
                cluster
                    .node(0)
                    .membership()
                    .responsivenessOf(cluster.node(n).id())
                    .isDeprioritized())
        .boxed()
        .toList();
  }
}
