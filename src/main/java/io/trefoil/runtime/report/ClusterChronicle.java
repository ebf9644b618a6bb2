package io.trefoil.runtime.report;

import io.trefoil.core.machine.Event;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.report.TimelineEntry;
import io.trefoil.core.model.report.TimelineEntry.Severity;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import io.trefoil.runtime.view.Stability;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/// Describes in timeline messages what every node sees for itself: members, the map, the state of
/// the replicas. These entries are not reported to peers, or each would be there once for every
/// node.
final class ClusterChronicle {

  private static final Logger LOG = Logger.getLogger(ClusterChronicle.class);

  private final LongSupplier millis;
  private final Consumer<TimelineEntry> timeline;
  private Map<NodeId, MapMember> known = Map.of();
  private int version = Integer.MAX_VALUE;
  private Optional<Phase> told = Optional.empty();

  /// From good to bad.
  private enum Phase {
    STABLE(
        Severity.INFO,
        "The cluster is stable: all replicas are complete and on the right members."),
    MOVING(Severity.INFO, "Data is moving between the members."),
    LACKING(Severity.WARNING, "Some keys lack a replica; all keys are available."),
    UNAVAILABLE(Severity.ERROR, "Some keys are unavailable: most of their replicas are away.");

    final Severity severity;
    final String message;

    Phase(Severity severity, String message) {
      this.severity = severity;
      this.message = message;
    }
  }

  ClusterChronicle(LongSupplier millis, Consumer<TimelineEntry> timeline) {
    this.millis = millis;
    this.timeline = timeline;
  }

  /// Members that are only discovered, and suspicions that pass, are not noted.
  void memberChanged(Event.MemberChanged change) {
    if (change.before().filter(before -> before != change.state()).isEmpty()) {
      return;
    }
    String name = change.name();
    switch (change.state()) {
      case ALIVE -> {
        if (change.before().orElseThrow() != MemberState.SUSPECT) {
          note("member", Severity.INFO, name, " is back.");
        }
      }
      case SUSPECT -> {
        // In a few seconds it is alive or dead.
      }
      case RESTARTING -> note("member", Severity.INFO, name, " has stopped, and is expected back.");
      case DEAD -> note("member", Severity.ERROR, name, " is dead: it does not answer.");
      case LEFT -> note("member", Severity.INFO, name, " has left for good.");
    }
  }

  void diskOutdated(MapMember member) {
    note("disk-outdated", Severity.ERROR, member.name(), " has an earlier copy of its disk.");
  }

  /// Tells how the members of a map differ from those of the one before.
  void mapAdopted(List<MapMember> members) {
    Map<NodeId, MapMember> before = known;
    known = new HashMap<>();
    for (MapMember member : members) {
      known.put(member.id(), member);
      if (!before.isEmpty()) {
        Severity severity = member.status().isGone() ? Severity.WARNING : Severity.INFO;
        change(Optional.ofNullable(before.get(member.id())), member)
            .ifPresent(text -> note("status", severity, member.name(), text));
      }
    }
  }

  /// Tells when the cluster's version rises, also in the log. A node of an earlier release cannot
  /// tell the others that it has refused its data folder, so the advice is given in advance.
  void versionAdopted(int adopted) {
    if (adopted > version) {
      String message =
          ("The cluster's version has risen from %d to %d. Nodes of earlier releases are refused from"
                  + " now on: upgrade such a node before you start it.")
              .formatted(version, adopted);
      LOG.info(message);
      timeline.accept(
          new TimelineEntry(millis.getAsLong(), "version", Severity.INFO, message, Map.of()));
    }
    version = adopted;
  }

  private static Optional<String> change(Optional<MapMember> before, MapMember member) {
    if (before.filter(earlier -> earlier.status() == member.status()).isPresent()) {
      boolean hasJoined =
          before.get().isJoining() && !member.isJoining() && member.status() == MemberStatus.ACTIVE;
      return hasJoined ? Optional.of(" has joined, and holds its share.") : Optional.empty();
    }
    return Optional.of(
        switch (member.status()) {
          case ACTIVE ->
              before.isPresent() ? " gets its share of the ring back." : " is joining the ring.";
          case LEAVING -> " is being decommissioned.";
          case EVICTED -> " was evicted, because it was dead for longer than the eviction delay.";
          case LOST -> " was given up, with its disk.";
        });
  }

  /// Tells when things get worse, when an outage ends, and when all is well; not each step between.
  void observe(Stability stability) {
    phaseOf(stability)
        .filter(this::isWorthNoting)
        .ifPresent(
            phase -> {
              told = Optional.of(phase);
              timeline.accept(
                  new TimelineEntry(
                      millis.getAsLong(), "stability", phase.severity, phase.message, Map.of()));
            });
  }

  /// A node that has just started does not know yet who is alive, so it tells of no outage.
  private boolean isWorthNoting(Phase phase) {
    return told.map(
            last ->
                phase != last
                    && (phase.compareTo(last) > 0
                        || phase == Phase.STABLE
                        || last == Phase.UNAVAILABLE))
        .orElse(phase != Phase.UNAVAILABLE);
  }

  private static Optional<Phase> phaseOf(Stability stability) {
    PartitionCounts counts = stability.partitions();
    if (counts.unavailable() > 0) {
      return Optional.of(Phase.UNAVAILABLE);
    }
    if (counts.underReplicated() > 0) {
      return Optional.of(Phase.LACKING);
    }
    return counts.moving() > 0
        ? Optional.of(Phase.MOVING)
        : Optional.of(Phase.STABLE).filter(_ -> stability.stable());
  }

  private void note(String kind, Severity severity, String member, String text) {
    timeline.accept(
        new TimelineEntry(
            millis.getAsLong(), kind, severity, member + text, Map.of("member", member)));
  }
}
