package io.trefoil.runtime.view;

import io.trefoil.core.map.MapMachine;
import io.trefoil.core.map.protocol.JoinProgress;
import io.trefoil.core.model.Address;
import io.trefoil.core.node.Node;
import io.trefoil.runtime.settings.SeedResolver;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/// Whether a node is ready for clients, with the reason.
///
/// @param ready whether the node is in the cluster map, has finished joining and its slow start,
///   and holds the council's lease. Data that moves later, and the failure of a minority, leave a
///   member ready.
/// @param reason a message, also if it is ready
/// @param data details of the reason by name: `epoch`, `partitionsToCopy`, `bytesCopied`, during
///   the node's join `partitionsInShare` and `joinBlocked`, `diskUsePercent` (100 if the node takes
///   no new values), `bytesLeft` once it is known, `lease`, `warm`, `partitionsBehind` and
///   `inService` (whether nothing else is missing) during the slow start, `closed` while the
///   cluster waits for its restore, `draining` during a shutdown, and while the node is not ready
///   `waitingFor`, the silent seeds separated by commas, and `unknownHosts`; values are strings,
///   numbers or booleans
public record Readiness(boolean ready, String reason, Map<String, Object> data) {

  /// The reason if members know a later run of the node.
  public static final String REPLACED =
      "Other nodes know a later start of this node at this address: its data directory was replaced"
          + " by an older copy. Start this node again. If its data is old, it starts over.";

  /// What clients and operators are told while the cluster is closed.
  public static final String CLOSED = "The cluster waits for its restore.";

  /// Why a cluster of one node may not grow.
  static final String SOLE_SEED =
      "A second node can join only after the first has been started with two or three nodes in trefoil.cluster.seeds.";

  /// The readiness of a node now. To be called on its event loop.
  ///
  /// @param seeds the seeds' addresses; empty until they have been resolved
  public static Readiness of(Node node, Optional<SeedResolver.Resolved> seeds) {
    boolean ready = node.isReady();
    List<String> unknown = seeds.map(SeedResolver.Resolved::unknown).orElse(List.of());
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("epoch", node.maps().epoch());
    data.put("lease", node.mayVote());
    putJoin(node, data);
    if (node.slowStart().isUnderWay()) {
      data.put("warm", node.slowStart().isWarm());
      data.put("inService", node.isInService());
      data.put("partitionsBehind", (long) node.slowStart().partitionsBehind());
    }
    data.put("bytesCopied", node.stabilizer().copiedBytes());
    data.put("diskUsePercent", (long) node.membership().self().metadata().diskUse());
    if (!ready) {
      data.put("waitingFor", join(node.maps().waitingFor()));
    }
    if (!ready && !unknown.isEmpty()) {
      data.put("unknownHosts", String.join(",", unknown));
    }
    String reason =
        ready
            ? "The node is ready, with cluster map " + node.maps().epoch() + "."
            : unreadyReason(node, seeds.isPresent(), unknown);
    if (node.map().filter(map -> map.restoreState().isClosed()).isPresent()) {
      data.put("closed", true);
      reason += " " + CLOSED;
    }
    return new Readiness(ready, reason, data);
  }

  /// Whether the node can serve clients: it is ready, or it is only still starting or joining. Such
  /// a node with a lease passes all requests on to the replicas, as any other node does.
  public boolean canServe() {
    return ready
        || isStarting() && Boolean.TRUE.equals(data.get("inService"))
        || data.containsKey("partitionsInShare") && Boolean.TRUE.equals(data.get("lease"));
  }

  /// Whether the node is joining, and lacks a part of its share.
  public boolean isCopying() {
    return data.get("partitionsToCopy") instanceof Long left && left > 0;
  }

  /// Whether the node is in its [slow start][io.trefoil.core.node.SlowStart].
  public boolean isStarting() {
    return data.containsKey("warm") && !data.containsKey("draining");
  }

  /// Whether the node is joining, and its join does not advance.
  public boolean isJoinBlocked() {
    return Boolean.TRUE.equals(data.get("joinBlocked"));
  }

  /// The readiness of the same node during its shutdown: it is never ready.
  public Readiness draining() {
    Map<String, Object> details = new LinkedHashMap<>(data);
    details.put("draining", true);
    return new Readiness(
        false, "The node is draining: it finishes its open operations and stops.", details);
  }

  /// A node that is not a member yet does not know its share, and must not say that nothing is
  /// left.
  private static void putJoin(Node node, Map<String, Object> data) {
    if (node.join().isPresent()) {
      JoinProgress join = node.join().get();
      data.put("partitionsInShare", (long) join.share());
      data.put("partitionsToCopy", (long) join.left());
      bytesLeft(join.left(), join.share() - join.left(), node.stabilizer().heldBytes())
          .ifPresent(left -> data.put("bytesLeft", left));
      data.put("joinBlocked", join.obstacle().isPresent());
    } else if (node.map().filter(map -> map.contains(node.id())).isPresent()) {
      data.put("partitionsToCopy", 0L);
      data.put("bytesLeft", 0L);
    }
  }

  /// Estimates the bytes still to be copied from the size of the partitions that are already here.
  /// Empty while there are none.
  ///
  /// @param toCopy how many partitions are missing
  /// @param here how many partitions are complete
  /// @param bytes how many bytes the complete ones have
  static OptionalLong bytesLeft(long toCopy, long here, long bytes) {
    return here > 0
        ? OptionalLong.of(Math.round((double) bytes / here * toCopy))
        : OptionalLong.empty();
  }

  private static String unreadyReason(Node node, boolean resolved, List<String> unknown) {
    if (node.membership().isReplaced()) {
      return REPLACED;
    }
    if (node.isSecondCluster()) {
      return "The node is a cluster of its own, while another one has the same name. If it has lost"
          + " its disk, stop it, move its data directory away, and start it again.";
    }
    if (node.refusal().isPresent()) {
      return refusal(node.maps());
    }
    if (node.membership().isIsolated()) {
      return "The node is isolated: too few of its peers answer.";
    }
    if (node.map().isPresent()) {
      return missingStep(node);
    }
    if (!resolved) {
      return "The node is resolving the names of its seeds.";
    }
    if (!unknown.isEmpty()) {
      return "The node waits for the first cluster map; seeds whose names cannot be resolved: "
          + String.join(", ", unknown)
          + ".";
    }
    return node.maps()
        .failureReason()
        .map(
            failureReason ->
                "The node waits for a cluster map, and cannot found a cluster now: "
                    + failureReason
                    + ".")
        .orElseGet(() -> waitingForMap(node.maps().waitingFor()));
  }

  private static String refusal(MapMachine maps) {
    if (maps.isDuplicate()) {
      return "The node is refused, and serves no client: a living member has its name and identity,"
          + " so its data directory is a clone. Stop this process. If it shall replace the"
          + " original, stop the original for good, and then start this node again.";
    }
    if (maps.isOutdated()) {
      return "The node is refused, and serves no client: its data directory is an earlier copy. It"
          + " starts over when the other nodes can do without its data.";
    }
    return maps.hasMetNamesake()
        ? "The node is refused, and serves no client: another member has its name, and was running"
            + " when this node started. Give this node another name (trefoil.node.name), or stop"
            + " the other one for good and then start this node again."
        : "The node waits to replace the member with its name, once that member is found to be away, and no key waits for its disk. 'trefoil cluster' says more.";
  }

  private static String missingStep(Node node) {
    if (node.map().orElseThrow().isDecommissioned(node.id())) {
      return "The node was decommissioned, and stays out of the cluster. Stop it, or bring it back with 'trefoil recommission %s'."
          .formatted(node.membership().self().metadata().name());
    }
    if (node.map().flatMap(map -> map.member(node.id())).isEmpty()) {
      boolean isSecond = node.map().orElseThrow().wouldGetSecond(node.id());
      return "The node waits to be added to the cluster map. "
          + (isSecond ? SOLE_SEED : "If that lasts, 'trefoil cluster' says why.");
    }
    if (!node.maps().isConfirmed()) {
      return "The node waits for a majority of the council to confirm it.";
    }
    if (!node.mayVote()) {
      return "The node has no lease: it has not heard from a majority of the council recently.";
    }
    if (node.isInService()) {
      return node.slowStart().isWarm() && node.slowStart().partitionsBehind() > 0
          ? "The node is catching up with the writes that it has missed."
          : "The node is warming up: it does not answer promptly yet.";
    }
    return node.join()
        .map(Readiness::joining)
        .orElse("The node was evicted while it was joining, and waits to get its share back.");
  }

  private static String joining(JoinProgress join) {
    String left = "%d of its %d partitions are left to copy".formatted(join.left(), join.share());
    if (join.obstacle().isPresent()) {
      return "The node cannot finish joining: " + join.obstacle().get() + "; " + left + ".";
    }
    return join.left() > 0
        ? "The node is joining: " + left + "."
        : "The node is joining: it has copied its %d partitions, and the replicas are being checked."
            .formatted(join.share());
  }

  private static String waitingForMap(List<Address> silent) {
    String message = "The node waits for the first cluster map";
    return silent.isEmpty()
        ? message + "."
        : message + "; no answer yet from: " + join(silent) + ".";
  }

  private static String join(List<Address> addresses) {
    return addresses.stream().map(Address::toString).collect(Collectors.joining(","));
  }
}
