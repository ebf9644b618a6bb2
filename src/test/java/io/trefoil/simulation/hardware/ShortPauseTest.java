package io.trefoil.simulation.hardware;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A process is paused for a little longer than the timeout of a request.
@Tag("simulation")
class ShortPauseTest {

  @Test
  void onlyTheRequestThatWaitedFails() {
    Cluster cluster = Cluster.ready(WorldSettings.of(1, 3));
    var waited = new ArrayList<Optional<Outcome>>();
    cluster.world.apply(new Fault.Pause(0));
    cluster.begin(0, put("old"), waited);
    cluster.run(Duration.ofMillis(2_500));
    cluster.world.apply(new Fault.Resume(0));
    cluster.run(Duration.ofMillis(1));

    for (int i = 0; i < 30; i++) {
      assertInstanceOf(Outcome.Done.class, cluster.ask(i % 3, put("new " + i)));
    }
    assertEquals(List.of(Optional.of(new Outcome.NotDone(new Outcome.Reason.Late()))), waited);
    cluster.assertClean();
  }

  private static Operation put(String key) {
    return Cluster.put(new Key(key), "value", new Condition.Always());
  }
}
