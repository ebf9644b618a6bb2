package io.trefoil.simulation.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BulkTest {

  /// The clients stop when the third operation, an update, is under way. So they never learn that
  /// it was done.
  @Test
  void nothingIsExpectedOfAKeyWhoseWriteWasCutOff() {
    Cluster cluster = Cluster.ready(WorldSettings.of(1, 3));
    var clients = new Clients(cluster.world, cluster.history, Cluster.TIMEOUT_MILLIS);
    var bulk = new Bulk(1, 1, Duration.ZERO);
    bulk.start(clients);
    for (int step = 0; step < 100_000 && cluster.history.calls().size() < 3; step++) {
      cluster.run(Duration.ofNanos(20_000));
    }
    clients.stop();
    cluster.run(Duration.ofSeconds(1));
    Outcome read = cluster.ask(0, Cluster.get(new Key("key0")));
    assertEquals(Optional.of(Values.of("second of 0")), Cluster.found(read));

    clients.resume();
    bulk.finish(clients);
    cluster.run(Duration.ofSeconds(1));

    assertEquals(Optional.empty(), bulk.check());
  }
}
