package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.RestoreState;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Host.Release;
import io.trefoil.simulation.world.Host.Status;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cluster that waits for its restore stays closed until an operator opens it, and then stays
/// open.
@Tag("simulation")
class ClosedClusterTest {

  private static final Duration SOON = Duration.ofSeconds(30);
  private static final long LOST_ID = 0x1057;
  private static final RestoreState OPENED = new RestoreState(RestoreState.Phase.OPENED, LOST_ID);

  private final Cluster cluster = new Cluster(WorldSettings.of(Seeds.any(), 3), Rule.ALL);
  private final List<Optional<String>> refusals = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void oneSeedClosesTheClusterAndLaterSettingsChangeNothing(int seed) {
    cluster.world.setAwaitsRestore(cluster.world.host(seed), true);
    start();
    awaitAll(RestoreState.CLOSED);

    restartAll(false);
    awaitAll(RestoreState.CLOSED);

    cluster.world.apply(new Fault.Open(LOST_ID));
    awaitAll(OPENED);
    restartAll(true);
    awaitAll(OPENED);

    cluster.world.apply(new Fault.Wipe(seed));
    awaitAll(OPENED);
  }

  @Test
  void aMemberThatMissedTheOpeningLearnsOfIt() {
    cluster.world.setAwaitsRestore(cluster.world.host(0), true);
    start();
    awaitAll(RestoreState.CLOSED);
    cluster.crash(2);

    assertEquals(Optional.empty(), open(LOST_ID));
    assertEquals(Optional.empty(), open(0), "a repetition keeps what the cluster replaces");

    cluster.world.apply(new Fault.Restart(2));
    awaitAll(OPENED);
  }

  @Test
  void anOpenClusterCanReplaceAnotherButNotItself() {
    start();
    awaitAll(RestoreState.NONE);

    assertEquals(
        Optional.of("a cluster cannot replace itself"),
        open(cluster.node(0).map().orElseThrow().clusterId()));
    assertEquals(Optional.empty(), open(LOST_ID));

    awaitAll(new RestoreState(RestoreState.Phase.NEVER_CLOSED, LOST_ID));
  }

  @Test
  void aForgerOpensNothing() {
    cluster.world.setAwaitsRestore(cluster.world.host(0), true);
    start();
    awaitAll(RestoreState.CLOSED);

    cluster.world.apply(new Fault.Forge(1));
    cluster.run(Duration.ofSeconds(5));

    awaitAll(RestoreState.CLOSED);
  }

  @Test
  void aDescentOutlastsRestarts() {
    List<String> descent = List.of("20270104T091702.140Z-0000000000001057", "00000000000000aa");
    cluster.world.setAwaitsRestore(cluster.world.host(0), true);
    cluster.world.setRelease(cluster.world.host(2), Release.EARLIER);
    start();
    awaitAll(RestoreState.CLOSED);
    cluster.world.tell(
        cluster.world.host(0), new Notice.Commanded(new Command.Open(1, LOST_ID, descent)));

    var opened = new RestoreState(RestoreState.Phase.OPENED, LOST_ID, descent);
    awaitAll(opened);
    restartAll(false);
    awaitAll(opened);
  }

  private void start() {
    cluster.world.observe(
        new Observer() {
          @Override
          public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
            if (effect instanceof Effect.Announce(Event.CommandAnswered answer)) {
              refusals.add(answer.refusal());
            }
          }
        });
    cluster.world.startAll();
  }

  /// The refusal, if there is one.
  private Optional<String> open(long replaces) {
    refusals.clear();
    cluster.world.apply(new Fault.Open(replaces));
    cluster.await(SOON, "the command is answered", () -> !refusals.isEmpty());
    return refusals.getFirst();
  }

  private void restartAll(boolean awaitsRestore) {
    cluster.world.hosts().forEach(host -> cluster.crash(host.number()));
    for (Host host : cluster.world.hosts()) {
      cluster.world.setAwaitsRestore(host, awaitsRestore);
      cluster.world.apply(new Fault.Restart(host.number()));
    }
  }

  private void awaitAll(RestoreState state) {
    cluster.await(
        SOON,
        "all are ready, with " + state,
        () -> cluster.world.hosts().stream().allMatch(host -> has(host, state)));
    cluster.assertClean();
  }

  private static boolean has(Host host, RestoreState state) {
    return host.status() == Status.UP
        && host.node().isReady()
        && host.node().map().orElseThrow().restoreState().equals(state);
  }
}
