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
/// the replicas. Of these entries, a peer is told only those about itself.
final class ClusterChronicle {

  private static final Logger LOG = Logger.getLogger(ClusterChronicle.class);

  /// A suspicion that lasts this long is told of. A node that is cut off declares nobody dead.
  static final long SUSPICION_MILLIS = 10_000;

  private final String self;
  private final LongSupplier millis;
  private final Consumer<TimelineEntry> timeline;
  private Map<NodeId, MapMember> known = Map.of();
  private int version = Integer.MAX_VALUE;
  private Optional<Phase> told = Optional.empty();

  /// The suspicions that have not been told of.
  private final Map<NodeId, Suspicion> suspicions = new HashMap<>();

  private record Suspicion(String name, long sinceMillis) {}

  /// From good to bad.
  private enum Phase {
    STABLE(
        Severity.INFO,
        "The cluster is stable: all replicas are complete and on the right members."),
    MOVING(Severity.INFO, "Data is moving between the members."),
    LACKING(Severity.WARNING, "Some keys lack a replica."),
    UNAVAILABLE(
        Severity.ERROR, "Keys are unavailable at this node: it reaches too few of their replicas.");

    final Severity severity;
    final String message;

    Phase(Severity severity, String message) {
      this.severity = severity;
      this.message = message;
    }
  }

  /// @param self the name of this node
  ClusterChronicle(String self, LongSupplier millis, Consumer<TimelineEntry> timeline) {
    this.self = self;
    this.millis = millis;
    this.timeline = timeline;
  }

  /// Members that are only discovered, and suspicions that pass, are not noted.
  void memberChanged(Event.MemberChanged change) {
    boolean isDiscovered = change.before().isEmpty() && change.state() != MemberState.SUSPECT;
    if (isDiscovered || change.before().equals(Optional.of(change.state()))) {
      return;
    }
    String name = change.name();
    boolean isUntold = suspicions.remove(change.node()) != null;
    switch (change.state()) {
      case ALIVE -> {
        if (!isUntold) {
          note("member", Severity.INFO, name, " is back.");
        }
      }
      case SUSPECT -> suspicions.put(change.node(), new Suspicion(name, millis.getAsLong()));
      case RESTARTING -> note("member", Severity.INFO, name, " has stopped, and is expected back.");
      case DEAD -> note("member", Severity.ERROR, name, " is dead: it does not answer.");
      case LEFT -> note("member", Severity.INFO, name, " has left for good.");
    }
  }

  /// Tells of the suspicions that have lasted.
  void tick() {
    for (NodeId id : List.copyOf(suspicions.keySet())) {
      if (millis.getAsLong() - suspicions.get(id).sinceMillis >= SUSPICION_MILLIS) {
        String name = suspicions.remove(id).name;
        note("member", Severity.WARNING, name, " does not answer " + self + ".");
      }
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
      // A node learns of its own eviction only when it is back. Its peers have the right time.
      boolean isOwnEviction = member.name().equals(self) && member.status() == MemberStatus.EVICTED;
      if (!before.isEmpty() && !isOwnEviction) {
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
              boolean endsOutage = told.equals(Optional.of(Phase.UNAVAILABLE));
              String message = (endsOutage ? "All keys are available again. " : "") + phase.message;
              told = Optional.of(phase);
              timeline.accept(
                  new TimelineEntry(
                      millis.getAsLong(), "stability", phase.severity, message, Map.of()));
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
