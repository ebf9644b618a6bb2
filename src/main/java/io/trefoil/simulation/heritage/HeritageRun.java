package io.trefoil.simulation.heritage;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.stabilization.protocol.CopyPolicy;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.NodeFactory;
import io.trefoil.simulation.world.Violation;
import io.trefoil.simulation.world.World;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// One scenario of the original assignment, run on the product's own nodes. The original's engine
/// counted ticks from 0 to 699; here a tick is a second of virtual time. The log has the original's
/// format, so that the original's graders can check it.
public final class HeritageRun {

  static final int NODES = 10;
  private static final int TICKS = 700;
  private static final int PARTITIONS = 512;
  private static final double START_EVERY = 0.25;
  private static final long TICK = Duration.ofSeconds(1).toNanos();
  private static final MapPolicy POLICY =
      new MapPolicy(
          Duration.ofSeconds(8),
          Duration.ofSeconds(5),
          Duration.ofSeconds(5),
          MapPolicy.MajorityLoss.SURVIVOR,
          Duration.ZERO,
          MapPolicy.DEFAULT.movesAtOnce());

  private final World world;
  private final Script script;

  private HeritageRun(HeritageScenario scenario, long seed, Consumer<String> log) {
    this.world = new World(settings(seed), NodeFactory.following(Rule.ALL));
    Invariants.watch(world);
    var lines = new HeritageLog(log, () -> (int) (world.nanos() / TICK));
    var operations = new RequestedOperations();
    world.observe(new AnnouncementLog(world, operations, lines));
    var driver =
        new ScriptDriver(world, lines, operations, world.streams().stream("heritage driver"));
    this.script = scenario.script(driver, world.streams().stream("heritage script"));
  }

  /// Runs a scenario.
  ///
  /// @param seed the source of all random numbers
  /// @param log receives the text of the log, piece by piece
  /// @return the product's own rules that were broken
  public static List<Violation> run(HeritageScenario scenario, long seed, Consumer<String> log) {
    return new HeritageRun(scenario, seed, log).run();
  }

  /// A ring with the original's number of positions and one virtual node per node, and a single
  /// seed for all other nodes.
  private static WorldSettings settings(long seed) {
    return new WorldSettings(
        seed,
        NODES,
        1,
        LinkQuality.GOOD,
        Duration.ofMillis(2),
        new Partitions(PARTITIONS),
        3,
        1,
        POLICY,
        CopyPolicy.DEFAULT,
        false);
  }

  private List<Violation> run() {
    for (int tick = 0; tick < TICKS; tick++) {
      world.runUntil(tick * TICK);
      startDue(tick);
      script.begins(tick);
      world.runUntil((tick + 1) * TICK - 1);
      script.ends(tick);
    }
    return List.copyOf(world.violations());
  }

  private void startDue(int tick) {
    for (Host host : world.hosts()) {
      if (tick == (int) (START_EVERY * host.number())) {
        world.start(host);
      }
    }
  }
}
