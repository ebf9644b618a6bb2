package io.trefoil.runtime.observe;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.trefoil.core.machine.Event;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/// Reports every forced recovery, because acknowledged writes may be lost by it: a council that an
/// operator forced, or a partition that continued with a single survivor. Both are recorded in the
/// cluster map, so every node reports them, in its log and as
/// `trefoil_forced_recoveries_total{kind}` (`council`, `partition`).
///
/// It also reports the values that this node kept under other keys when it returned to such a
/// partition: `trefoil_other_versions_total`.
public final class ForcedRecoveryReporter implements NodeListener {

  private static final Logger LOG = Logger.getLogger(ForcedRecoveryReporter.class);

  private final Supplier<Optional<ClusterMap>> map;
  private final Counter councils;
  private final Counter partitions;
  private final Counter otherVersions;
  private final LogLimit otherVersionLines = new LogLimit(Duration.ofMinutes(1));
  private long seen;

  /// Recoveries before the first map that this process adopts are not reported.
  ///
  /// @param map the map in force, if there is one
  public ForcedRecoveryReporter(MeterRegistry registry, Supplier<Optional<ClusterMap>> map) {
    this.map = map;
    councils = counter("council", registry);
    partitions = counter("partition", registry);
    otherVersions =
        Counter.builder("trefoil.other.versions")
            .description(
                "Values that lost against later ones after a split, and that this node kept")
            .register(registry);
  }

  private static Counter counter(String kind, MeterRegistry registry) {
    return Counter.builder("trefoil.forced.recoveries")
        .description(
            "Forced councils, and partitions that continued with a survivor, since the start")
        .tag("kind", kind)
        .register(registry);
  }

  @Override
  public void announced(Event event) {
    if (event instanceof Event.MapAdopted) {
      map.get().ifPresent(this::adopted);
    } else if (event instanceof Event.OtherVersionKept) {
      otherVersions.increment();
      tellOfOtherVersions();
    }
  }

  private void tellOfOtherVersions() {
    if (otherVersionLines.next().isPresent()) {
      LOG.warn(
          "Some keys were written here and by others that could not see it. The later value counts."
              + " The other one is kept: see 'trefoil recovery list'.");
    }
  }

  private void adopted(ClusterMap now) {
    long before = seen;
    seen = now.epoch();
    if (before == 0) {
      return;
    }
    if (now.forced() > before) {
      councils.increment();
      LOG.warnf(
          "Forced recovery: an operator made cluster map %d without a majority of the council. The"
              + " council is now %s. Decisions that only the lost members knew are void.",
          now.forced(), council(now));
    }
    long lost = now.replicaSets().stream().filter(set -> set.forced() > before).count();
    if (lost > 0) {
      partitions.increment(lost);
      LOG.warnf(
          "Forced recovery: since cluster map %d, %d partitions continue with the rest of their"
              + " replicas. Writes that only the other nodes had are missing. An awaited node brings them"
              + " back when it returns; one that was given up only sets its store aside.",
          now.epoch(), lost);
    }
  }

  private static String council(ClusterMap map) {
    return map.council().stream()
        .map(id -> map.member(id).map(MapMember::name).orElse(id.toString()))
        .collect(Collectors.joining(", "));
  }
}
