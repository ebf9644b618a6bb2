package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.DataLossGuard;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two nodes have the only copies of a write. The others give them up, and then they return.
@Tag("simulation")
class GivenUpTest {

  private static final Key KEY = new Key("key");
  private static final Duration SOON = Duration.ofSeconds(120);
  private static final MapPolicy POLICY =
      new MapPolicy(
          Duration.ofSeconds(6),
          Duration.ofSeconds(2),
          Duration.ofSeconds(4),
          MajorityLoss.WAIT,
          Duration.ofSeconds(15),
          512);

  private Cluster cluster;
  private List<Integer> two;
  private int survivor;
  private long commands;

  @RuleTest(Rule.SET_ASIDE_WHEN_GIVEN_UP)
  void aLivingMajorityKeepsItsWriteWhenTheCouncilIsForcedAtANodeThatIsCutOff(Set<Rule> rules) {
    writeBehindASplit(3, POLICY, rules);

    var ids = two.stream().map(host -> cluster.world.host(host).id()).toList();
    give(new Command.ForceCouncil(++commands, ids));

    assertSetAsideOnReturn();
  }

  @RuleTest(Rule.SET_ASIDE_WHEN_GIVEN_UP)
  void membersThatWereCalledLostKeepTheirWrite(Set<Rule> rules) {
    writeBehindASplit(5, POLICY, rules);
    two.forEach(cluster::crash);

    giveUpBoth();

    assertSetAsideOnReturn();
  }

  @RuleTest(Rule.SET_ASIDE_WHEN_GIVEN_UP)
  void awaitedMembersThatAreGivenUpLaterKeepTheirWrite(Set<Rule> rules) {
    writeBehindASplit(5, POLICY.with(MajorityLoss.SURVIVOR), rules);
    two.forEach(cluster::crash);
    awaitSurvivor();

    giveUpBoth();

    assertSetAsideOnReturn();
  }

  @Test
  void awaitedMembersBringTheirWriteBackAndSetNothingAside() {
    writeBehindASplit(5, POLICY.with(MajorityLoss.SURVIVOR), Rule.ALL);
    two.forEach(cluster::crash);
    awaitSurvivor();

    heal();

    assertEquals(Optional.of(Cluster.value("last")), read());
    two.forEach(host -> assertEquals(List.of(), setAside(host)));
  }

  private void writeBehindASplit(int nodes, MapPolicy policy, Set<Rule> rules) {
    cluster = Cluster.ready(WorldSettings.of(Seeds.any(), nodes).with(policy), rules);
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));
    two = cluster.replicas(KEY).subList(0, 2);
    survivor = cluster.replicas(KEY).getLast();
    write(survivor, "first");
    cluster.run(Duration.ofSeconds(1));
    cluster.world.apply(new Fault.Split(List.of(two)));
    write(two.getFirst(), "last");
    cluster.run(Duration.ofSeconds(15));
  }

  private void giveUpBoth() {
    two.forEach(host -> give(new Command.GiveUp(++commands, cluster.world.host(host).name())));
  }

  private void give(Command command) {
    cluster.said.clear();
    cluster.world.tell(cluster.world.host(survivor), new Notice.Commanded(command));
    var done = new Event.CommandAnswered(command.number(), Optional.empty());
    cluster.await(
        SOON,
        "it is done",
        () -> cluster.said.stream().anyMatch(said -> said.event().equals(done)));
  }

  private void awaitSurvivor() {
    cluster.await(
        SOON,
        "the partition goes on",
        () ->
            Collections.disjoint(
                map().replicaSet(map().partitions().of(KEY)).all(),
                two.stream().map(host -> cluster.world.host(host).id()).toList()));
  }

  private void assertSetAsideOnReturn() {
    awaitSurvivor();
    heal();
    assertEquals(Optional.of(Cluster.value("first")), read());
    two.forEach(host -> assertEquals(List.of(Cluster.value("last")), setAside(host)));
  }

  private void heal() {
    cluster.world.apply(new Fault.Heal());
    cluster.run(Duration.ofSeconds(30));
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));
  }

  private List<Value> setAside(int host) {
    return cluster.world.host(host).disk().setAside(map().partitions().of(KEY), KEY).stream()
        .map(register -> register.record().flatMap(Record::value).orElse(Cluster.value("none")))
        .toList();
  }

  private void write(int host, String text) {
    var put = Cluster.put(KEY, text, new Condition.Always());
    assertInstanceOf(Outcome.Done.class, cluster.ask(host, put));
  }

  private Optional<Value> read() {
    return Cluster.found(cluster.ask(survivor, Cluster.get(KEY)));
  }

  private ClusterMap map() {
    return cluster.node(survivor).map().orElseThrow();
  }
}
