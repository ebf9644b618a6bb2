package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.node.Message;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Somebody records the packets of an operator's command, which a key does not prevent, and sends
/// them once more.
@Tag("simulation")
@Tag("slow")
class RecordedCommandsTest {

  private static final Duration A_WHILE = Duration.ofSeconds(20);

  private final Cluster cluster = Cluster.ready(WorldSettings.of(7, 5));
  private final NodeId member = cluster.world.host(3).id();
  private final Recording recording = new Recording(cluster.world);

  @ParameterizedTest
  @ValueSource(ints = {0, 30, 90, 1_800})
  void anAdminCommandIsCarriedOutOnce(int secondsLater) {
    cluster.run(Duration.ofSeconds(30));
    String name = cluster.node(0).map().orElseThrow().member(member).orElseThrow().name();
    submit(new Command.Decommission(1, name), MemberStatus.LEAVING);
    var recorded =
        recording.packets(
            each -> each.message() instanceof Message.OfMap(MapMessage.ChangeStatus _));
    submit(new Command.Recommission(2, name), MemberStatus.ACTIVE);
    cluster.run(Duration.ofSeconds(secondsLater));

    recorded.forEach(packet -> recording.repeat(packet.fromElsewhere()));
    cluster.run(A_WHILE);

    assertEquals(MemberStatus.ACTIVE, status());
  }

  private void submit(Command command, MemberStatus wanted) {
    cluster.world.tell(cluster.world.host(1), new Notice.Commanded(command));
    cluster.await(A_WHILE, wanted.name(), () -> status() == wanted);
    cluster.run(Duration.ofSeconds(2));
  }

  private MemberStatus status() {
    return cluster.node(0).map().orElseThrow().member(member).orElseThrow().status();
  }
}
