package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.node.Node;
import io.trefoil.core.node.Write;
import io.trefoil.simulation.workload.Clients;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.Violation;
import io.trefoil.simulation.world.WorldSettings;
import io.trefoil.wire.RandomMessages;
import io.trefoil.wire.packet.ClusterKeys;
import io.trefoil.wire.packet.DecodedPacket;
import io.trefoil.wire.packet.PacketCodec;
import io.trefoil.wire.packet.PacketOpener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Packets that anybody can send to the nodes of an unencrypted cluster: real ones in which some
/// bytes were changed, and random ones. They may do harm, but no node fails.
///
/// `-Dtrefoil.packets=10000000` sends more of them to each cluster.
@Tag("simulation")
final class HostilePacketsTest {

  private static final int NODES = 4;
  private static final int PACKETS = Integer.getInteger("trefoil.packets", 5_000);

  /// Real packets are kept until there are so many.
  private static final int SAMPLES = 5_000;

  private static final long CLUSTER = Node.clusterHash(WorldSettings.CLUSTER);

  private final PacketOpener packetOpener = new PacketOpener(() -> ClusterKeys.NONE);
  private final List<Envelope> samples = new ArrayList<>();

  static LongStream seeds() {
    return Seeds.some(4);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noNodeFails(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, NODES));
    RandomGenerator random = cluster.random;
    cluster.world.observe(new Recorder(random));
    RandomMessages messages = new RandomMessages(seed);
    int heard = 0;
    for (int i = 0; i < PACKETS; i++) {
      if (i % 20 == 0) {
        cluster.run(Duration.ofMillis(random.nextInt(50)));
      }
      Envelope packet =
          samples.isEmpty() || random.nextInt(4) == 0
              ? messages.nextEnvelope(CLUSTER)
              : samples.get(random.nextInt(samples.size()));
      if (PacketCodec.decode(damaged(packet, random), CLUSTER, packetOpener)
          instanceof DecodedPacket.Packet decoded) {
        heard += deliver(decoded, cluster);
      }
      for (Host host : cluster.world.hosts()) {
        if (host.machine().isEmpty()) {
          assertTrue(hasGivenUp(host, cluster), () -> packet + " " + cluster.world.violations());
          cluster.world.start(host);
        }
      }
    }
    int all = heard;
    assertTrue(all > PACKETS / 4, () -> "only " + all + " packets were decoded");
  }

  /// A packet that arrives late or from the wrong node is mostly ignored. Here a damaged copy
  /// overtakes its original, so it meets the round, transaction or snapshot that waits for it.
  @ParameterizedTest
  @MethodSource("seeds")
  void damagedMessagesOfRunningOperationsTripNoAssertion(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, NODES));
    var tamperer = new Tamperer(cluster);
    cluster.world.observe(tamperer);
    Scenario.TRANSACTIONS
        .workload(cluster.random)
        .start(new Clients(cluster.world, cluster.history, Cluster.TIMEOUT_MILLIS));

    cluster.await(
        Duration.ofDays(1),
        "enough packets are damaged",
        () -> {
          assertTrue(
              cluster.world.hosts().stream().allMatch(host -> host.machine().isPresent()),
              () -> cluster + " " + failures(cluster));
          return tamperer.injected >= PACKETS;
        });
  }

  private static List<Violation> failures(Cluster cluster) {
    return cluster.world.violations().stream()
        .filter(each -> each.rule().equals("machines keep their own rules"))
        .toList();
  }

  private final class Tamperer implements Observer {
    private final Cluster cluster;
    private int injected;

    Tamperer(Cluster cluster) {
      this.cluster = cluster;
    }

    @Override
    public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
      if (effect instanceof Effect.Send<Envelope, Alarm, Write>(Peer to, Envelope real)
          && (real.message() instanceof Message.OfRegister
              || real.message() instanceof Message.OfSnapshot)
          && cluster.random.nextInt(3) == 0
          && PacketCodec.decode(damaged(real, cluster.random), CLUSTER, packetOpener)
              instanceof DecodedPacket.Packet decoded) {
        for (Envelope copy : decoded.envelopes()) {
          var aimed =
              new Envelope(
                  CLUSTER,
                  real.from(),
                  real.run(),
                  to.id(),
                  real.epoch(),
                  real.at(),
                  real.clocks(),
                  copy.message());
          var from = new Peer(host.id(), host.address());
          cluster.world.hosts().stream()
              .filter(each -> each.id().equals(to.id()))
              .forEach(
                  each ->
                      cluster.world.after(
                          Duration.ZERO, () -> cluster.world.inject(each, from, aimed)));
          injected++;
        }
      }
    }
  }

  /// Whether a node ended because its identity seemed to be void. An attacker who can read the
  /// packets of others can cause that; only encryption prevents it.
  private static boolean hasGivenUp(Host host, Cluster cluster) {
    return cluster.said.reversed().stream()
        .filter(said -> said.host() == host.number())
        .findFirst()
        .filter(
            said ->
                said.event() instanceof Event.IdentityVoid
                    || said.event() instanceof Event.Replaced)
        .isPresent();
  }

  private static byte[] damaged(Envelope packet, RandomGenerator random) {
    byte[] bytes = PacketCodec.encode(packet);
    for (int flips = random.nextInt(4); flips > 0; flips--) {
      bytes[4 + random.nextInt(bytes.length - 4)] ^= (byte) (1 << random.nextInt(8));
    }
    return bytes;
  }

  /// From a random member, to another one.
  private static int deliver(DecodedPacket.Packet decoded, Cluster cluster) {
    List<Host> hosts = cluster.world.hosts();
    Host from = hosts.get(cluster.random.nextInt(NODES));
    Host to = hosts.get(cluster.random.nextInt(NODES));
    for (Envelope envelope : decoded.envelopes()) {
      Envelope aimed =
          new Envelope(
              CLUSTER,
              from.id(),
              envelope.run(),
              to.id(),
              envelope.epoch(),
              envelope.at(),
              envelope.clocks(),
              envelope.message());
      cluster.world.inject(to, new Peer(from.id(), from.address()), aimed);
    }
    return decoded.envelopes().size();
  }

  /// Keeps a random part of what the nodes send.
  private final class Recorder implements Observer {

    private final RandomGenerator random;

    Recorder(RandomGenerator random) {
      this.random = random;
    }

    @Override
    public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
      if (effect instanceof Effect.Send<Envelope, Alarm, Write>(_, Envelope envelope)) {
        if (samples.size() < SAMPLES) {
          samples.add(envelope);
        } else if (random.nextInt(100) == 0) {
          samples.set(random.nextInt(SAMPLES), envelope);
        }
      }
    }
  }
}
