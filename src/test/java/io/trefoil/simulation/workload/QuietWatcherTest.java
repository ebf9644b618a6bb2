package io.trefoil.simulation.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Input;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.DataLossGuard;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.WorldSettings;
import io.trefoil.wire.packet.PacketCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a node with one quiet watcher receives for watching, in a cluster of 30 nodes.
@Tag("simulation")
@Tag("slow")
class QuietWatcherTest {

  private static final int NODES = 30;
  private static final int SECONDS = 5;

  private final Cluster cluster = Cluster.ready(WorldSettings.of(1, NODES));
  private long bytes;
  private int writes;

  @Test
  void itsBytesDoNotGrowWithTheWritesToOtherKeys() {
    cluster.await(
        Duration.ofMinutes(5), "it is stable", () -> DataLossGuard.isStable(cluster.world));
    List<WatchEvent> events = new ArrayList<>();
    var keys = new WatchedKeys.WithPrefix("settings/");
    cluster.world.watch(
        cluster.world.host(0),
        number -> new Command.Watch(number, keys, Optional.empty(), false, 3_000),
        event -> events.add(event.orElseThrow()));
    cluster.run(Duration.ofSeconds(5));
    cluster.world.observe(
        new Observer() {
          @Override
          public void delivered(Host host, Input<Envelope, Alarm> input, long nanos) {
            if (host.number() == 0
                && input instanceof Input.Heard<?, ?>(_, Envelope packet)
                && packet.message() instanceof Message.OfWatch) {
              bytes += PacketCodec.encode(packet).length;
            }
          }
        });

    long few = bytesWith(50);
    long many = bytesWith(1_000);

    assertTrue(many < 1.1 * few, () -> few + " bytes, and then " + many);
    cluster.ask(1, Cluster.put(new Key("settings/color"), "red", new Condition.Always()));
    cluster.run(Duration.ofMillis(100));
    assertEquals(1, events.stream().filter(WatchEvent.Changed.class::isInstance).count());
  }

  private long bytesWith(int writesPerSecond) {
    bytes = 0;
    for (int left = SECONDS * writesPerSecond; left > 0; left--) {
      var put = Cluster.put(new Key("key" + writes++), "value", new Condition.Always());
      cluster.world.ask(cluster.world.host(writes % NODES), Request.of(put), _ -> {});
      cluster.run(Duration.ofSeconds(1).dividedBy(writesPerSecond));
    }
    System.out.println(
        writesPerSecond + " writes a second: " + bytes / SECONDS + " bytes a second");
    return bytes;
  }
}
