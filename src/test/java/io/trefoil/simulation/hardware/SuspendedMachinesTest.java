package io.trefoil.simulation.hardware;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.node.Node;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.World;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A machine is suspended, and its monotonic clock stands still. When it goes on, its process must
/// notice by the wall clock that time has passed.
@Tag("simulation")
class SuspendedMachinesTest {

  private static final Duration LONG = Duration.ofMinutes(2);
  private static final Condition ALWAYS = new Condition.Always();

  @Test
  void aRequestThatWaitedInItsBuffersIsNotCarriedOut() {
    Cluster cluster = Cluster.ready(WorldSettings.of(1, 3));
    var answers = new ArrayList<Optional<Outcome>>();
    cluster.world.apply(new Fault.Suspend(0));
    cluster.begin(0, Cluster.put(new Key("key"), "late", ALWAYS), answers);
    cluster.run(LONG);
    cluster.world.apply(new Fault.Resume(0));
    cluster.run(Duration.ofSeconds(5));
    assertEquals(List.of(Optional.of(new Outcome.NotDone(new Outcome.Reason.Late()))), answers);
    cluster.assertClean();
  }

  /// The clocks of its peers are known by its monotonic clock, so most of them seem to have stood
  /// still, too.
  @Test
  void anOperationThatWasSubmittedToItMeanwhileIsNotCarriedOut() {
    Cluster cluster = Cluster.ready(WorldSettings.of(1, 3));
    World world = cluster.world;
    var put = Cluster.put(new Key("key"), "late", ALWAYS);
    long now = VirtualClock.trueMillis(world.nanos());
    long timeout = Request.DEFAULT_TIMEOUT_MILLIS;
    var submit =
        new Submit(put.key(), 1, now, timeout, now + timeout, List.of(Request.of(put)), false);
    world.apply(new Fault.Suspend(0));
    world.inject(
        world.host(0),
        new Peer(world.host(1).id(), world.host(1).address()),
        new Envelope(
            Node.clusterHash(WorldSettings.CLUSTER),
            world.host(1).id(),
            1,
            world.host(0).id(),
            cluster.node(1).maps().epoch(),
            HybridTimestamp.ZERO,
            ClockReading.NONE,
            new Message.OfRegister(submit)));
    cluster.run(LONG);
    world.apply(new Fault.Resume(0));
    cluster.run(Duration.ofSeconds(5));
    assertEquals(Optional.empty(), Cluster.found(cluster.ask(1, Cluster.get(new Key("key")))));
    cluster.assertClean();
  }

  /// Two of five machines are suspended, and the partitions of which they are the majority go on
  /// without them. They return behind a broken network.
  @Test
  void itsLeaseHasEnded() {
    var defaults = MapPolicy.DEFAULT;
    var hasty =
        new MapPolicy(
            defaults.evictionDelay(),
            defaults.seatDelay(),
            defaults.lease(),
            MajorityLoss.SURVIVOR,
            Duration.ZERO,
            defaults.movesAtOnce());
    Cluster cluster = Cluster.ready(WorldSettings.of(1, 5).with(hasty));
    Key key =
        IntStream.range(0, 1_000)
            .mapToObj(number -> new Key("key " + number))
            .filter(each -> cluster.replicas(each).containsAll(List.of(0, 1)))
            .findFirst()
            .orElseThrow();
    assertInstanceOf(Outcome.Done.class, cluster.ask(2, Cluster.put(key, "old", ALWAYS)));
    cluster.world.apply(new Fault.Suspend(0));
    cluster.world.apply(new Fault.Suspend(1));
    cluster.run(LONG);
    assertInstanceOf(Outcome.Done.class, cluster.ask(2, Cluster.put(key, "new", ALWAYS)));
    assertTrue(
        cluster.node(2).map().orElseThrow().replicaSets().stream()
            .anyMatch(set -> set.forced() > 0));

    cluster.world.apply(new Fault.Split(List.of(List.of(0, 1))));
    cluster.world.apply(new Fault.Resume(0));
    cluster.world.apply(new Fault.Resume(1));
    assertInstanceOf(Outcome.NotDone.class, cluster.ask(0, Cluster.get(key)));
    cluster.assertClean();
  }
}
