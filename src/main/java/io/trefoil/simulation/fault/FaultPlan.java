package io.trefoil.simulation.fault;

import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// The faults of a run and their times.
///
/// @param faults in the order of their times
public record FaultPlan(List<Timed> faults) {

  private static final int REPLICAS = 3;
  private static final long MIN_LENGTH_NANOS = Duration.ofMillis(50).toNanos();

  /// A fault and its time.
  ///
  /// @param nanos since the plan began
  public record Timed(long nanos, Fault fault) {}

  /// Draws a plan: faults of the mix that follow each other or overlap, each with its own length.
  /// Where the map does not change, at most one disk of three or more is lost, completely or in
  /// part.
  ///
  /// @param duration the latest time at which a fault begins
  public static FaultPlan draw(FaultMix mix, RandomGenerator random, int hosts, Duration duration) {
    var faults = new ArrayList<Timed>();
    long mean = mix.every().toNanos();
    if (mean > 0) {
      for (long at = gap(random, mean); at < duration.toNanos(); at += gap(random, mean)) {
        FaultKind faultKind = mix.kinds().get(random.nextInt(mix.kinds().size()));
        long end = at + random.nextLong(MIN_LENGTH_NANOS, mix.maxLength().toNanos());
        boolean losesData = faultKind == FaultKind.WIPE || faultKind == FaultKind.DECAY;
        boolean isFirst = hosts >= REPLICAS && faults.stream().noneMatch(FaultPlan::losesData);
        if (!losesData || mix.changesMaps() || isFirst) {
          add(faults, at, end, faultKind.draw(random, hosts));
        }
      }
    }
    faults.sort(Comparator.comparingLong(Timed::nanos));
    return new FaultPlan(List.copyOf(faults));
  }

  /// Draws an upgrade of all hosts. It ends within the first half of the run, so that the cluster's
  /// version often rises while the faults of another plan go on.
  public static FaultPlan upgrade(RandomGenerator random, int hosts, Duration duration) {
    long end = random.nextLong(1, duration.toNanos() / 2);
    var faults = new ArrayList<Timed>();
    for (int host = 0; host < hosts; host++) {
      faults.add(new Timed(random.nextLong(end), new Fault.Install(host, Host.Release.THIS)));
    }
    faults.sort(Comparator.comparingLong(Timed::nanos));
    return new FaultPlan(List.copyOf(faults));
  }

  /// Schedules the faults in a world, starting now.
  ///
  /// @param happens whether a fault that is due happens
  public void begin(World world, Predicate<Fault> happens) {
    for (Timed timed : faults) {
      world.after(
          Duration.ofNanos(timed.nanos()),
          () -> {
            if (happens.test(timed.fault())) {
              world.apply(timed.fault());
            }
          });
    }
  }

  private static boolean losesData(Timed timed) {
    return timed.fault() instanceof Fault.Wipe || timed.fault() instanceof Fault.Decay;
  }

  private static long gap(RandomGenerator random, long mean) {
    return (long) (mean * random.nextExponential());
  }

  private static void add(List<Timed> faults, long begin, long end, FaultKind.Episode episode) {
    long step = (end - begin) / (2L * episode.times() - 1);
    for (int time = 0; time < episode.times(); time++) {
      long from = begin + 2L * time * step;
      episode.begin().forEach(fault -> faults.add(new Timed(from, fault)));
      episode.end().forEach(fault -> faults.add(new Timed(from + step, fault)));
    }
  }
}
