package io.trefoil.simulation.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.ListRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The pause of a snapshot in whole nodes. Times are virtual.
@Tag("simulation")
class SnapshotPauseTest {

  @Test
  void pausedNodesAnswerNoWriteAndNoListingUntilTheyGiveUpOnADeadOwner() {
    Cluster cluster = Cluster.ready(WorldSettings.of(Seeds.any(), 3).inProduction());
    cluster.world.ask(cluster.world.host(0), new SnapshotRequest.Take(), _ -> {});
    cluster.crash(0);
    cluster.await(
        Duration.ofMillis(100), "a node pauses", () -> cluster.node(1).snapshots().isPaused());

    List<Optional<Outcome>> answers = new ArrayList<>();
    cluster.begin(1, Cluster.put(new Key("k"), "v", new Condition.Always()), answers);
    var listing = new ListRequest(new KeyScope.WithPrefix(""), Optional.empty(), 1, 2_000, false);
    cluster.world.ask(cluster.world.host(1), listing, answers::add);
    cluster.run(Duration.ofMillis(300));
    assertEquals(List.of(), answers);

    cluster.await(Duration.ofSeconds(1), "both are answered", () -> answers.size() == 2);
    assertInstanceOf(Outcome.Done.class, cluster.history.call(0).outcome().orElseThrow());
    cluster.assertClean();
  }
}
