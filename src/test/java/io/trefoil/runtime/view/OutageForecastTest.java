package io.trefoil.runtime.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Eight members, of which the first five are the council. Member n has been dead for n seconds, if
/// it is dead.
class OutageForecastTest {

  private MapPolicy policy = MapPolicy.DEFAULT;

  @Test
  void nothingWaitsForOneMember() {
    assertEquals(Optional.empty(), outage(1));
  }

  @Test
  void theMessageHasShareNamesAndRisk() {
    Outage outage = outage(1, 2).orElseThrow();
    assertEquals(Optional.empty(), outage.secondsLeft());
    assertEquals(List.of("trefoil decommission n1 n2 --lost"), outage.commands());
    assertEquals(List.of("n2"), outage.emptied());
    assertEquals(
        "25 % of the keys wait for n1 and n2 until enough of them return. Going on without them"
            + " can lose their last writes, which the other replicas may lack.",
        outage.message());
  }

  @Test
  void withoutACouncilAllKeysWaitForTheOperator() {
    Outage outage = outage(1, 2, 5).orElseThrow();
    assertEquals(1, outage.share());
    assertEquals(Optional.empty(), outage.secondsLeft());
    assertEquals(List.of("trefoil council force --give-up n1,n2,n5"), outage.commands());
  }

  @Test
  void aMoveWaitsForItsTargetOnlyUntilTheEviction() {
    Outage outage = outage(5, 8).orElseThrow();
    assertEquals(Optional.of(25L), outage.secondsLeft());
    assertTrue(outage.message().endsWith("loses no write."), outage.message());
  }

  @Test
  void noCommandHelpsKeysWithoutAReplica() {
    assertEquals(List.of(), outage(6, 7, 8).orElseThrow().commands());
    assertTrue(
        outage(1, 2, 6, 7, 8)
            .orElseThrow()
            .message()
            .contains("25 % of the keys have no other replica"));
  }

  @Test
  void underSurvivorTheWaitEndsByItself() {
    policy = policy.with(MajorityLoss.SURVIVOR);
    Outage outage = outage(1, 2).orElseThrow();
    assertEquals(Optional.of(599L), outage.secondsLeft());
    assertEquals(List.of("trefoil decommission n1 n2 --lost"), outage.commands());
    assertTrue(outage.message().contains("for about 10 min more"), outage.message());
  }

  @Test
  void waitsThatEndByThemselvesAreActivities() {
    policy = policy.with(MajorityLoss.SURVIVOR);
    assertEquals(List.of("eviction 3/30"), waits(3));
    assertEquals(List.of("recovery 1/600", "eviction 1/30", "eviction 2/30"), waits(1, 2));
    assertEquals(List.of(), waits(1, 2, 5));
  }

  private List<String> waits(long... dead) {
    return forecast(dead)
        .waits(ids(dead)::contains)
        .map(one -> one.kind() + " " + one.done() + "/" + one.total())
        .toList();
  }

  private Optional<Outage> outage(long... dead) {
    return forecast(dead).outage();
  }

  private OutageForecast forecast(long... dead) {
    var members =
        LongStream.rangeClosed(1, 8)
            .mapToObj(
                n -> MapMember.active(new NodeId(n), "n" + n, "", 1, new Address("h" + n, 7400)))
            .toList();
    var middle = ReplicaSet.of(1, ids(3, 4, 5));
    var sets =
        List.of(
            ReplicaSet.of(1, ids(1, 2, 3)),
            ReplicaSet.of(1, ids(6, 7, 8)),
            middle,
            middle.moving(2, ids(4, 5, 8)));
    var map = new ClusterMap(1, 2, new Partitions(4), 3, 1, members, ids(1, 2, 3, 4, 5), sets);
    return new OutageForecast(
        map.withVersion(ClusterVersion.NEWEST),
        policy,
        new OutageForecast.Observations(
            node -> !ids(dead).contains(node),
            node -> Duration.ofSeconds(node.bits()),
            List.of("n2", "n9"),
            true));
  }

  private static List<NodeId> ids(long... numbers) {
    return LongStream.of(numbers).mapToObj(NodeId::new).toList();
  }
}
