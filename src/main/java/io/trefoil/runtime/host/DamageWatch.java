package io.trefoil.runtime.host;

import io.trefoil.core.machine.Command;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.model.Address;
import io.trefoil.core.node.Node;
import io.trefoil.core.node.NodeSettings;
import io.trefoil.runtime.CommandResult;
import io.trefoil.runtime.CommandTracker;
import io.trefoil.runtime.view.Readiness;
import io.trefoil.storage.Store;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/// Takes the steps of a store's repair that depend on the other nodes (docs/internals/storage.md).
/// - A store with a damaged file is repaired at the next start. The node goes on serving until the
///   steward allows it to stop, and then restarts.
/// - What a repair has set aside is deleted when the other nodes are known to have the data.
/// - Until then the node founds no cluster, which would be empty.
///
/// Used on the node's event loop.
final class DamageWatch {

  private static final Logger LOG = Logger.getLogger(DamageWatch.class);

  /// The time between two questions to the steward, and how long an answer may take.
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final Node node;
  private final NodeSettings settings;
  private final Store store;
  private final CommandTracker commands;
  private final Runnable restart;
  private final BlockingTask<Optional<Path>> deletion;
  private long dueNanos = System.nanoTime();
  private boolean isRestarting;
  private boolean isWaitLogged;

  /// @param restart stops the node cleanly and starts it again
  DamageWatch(
      Vertx vertx,
      Node node,
      NodeSettings settings,
      Store store,
      CommandTracker commands,
      Runnable restart) {
    this.node = node;
    this.settings = settings;
    this.store = store;
    this.commands = commands;
    this.restart = restart;
    this.deletion =
        new BlockingTask<>(
            vertx,
            this::delete,
            deleted ->
                deleted.ifPresent(
                    folder -> LOG.infof("%s is deleted: the other nodes have its data.", folder)),
            "The damaged files that were set aside cannot be deleted");
  }

  /// Takes the next step, if one is due. To be called regularly.
  void tick() {
    if (isRestarting || System.nanoTime() - dueNanos < 0) {
      return;
    }
    dueNanos = System.nanoTime() + PAUSE.toNanos();
    if (store.isDamaged()) {
      askToStop(false, this::restartIfAllowed);
    } else {
      store.setAside().filter(_ -> hasRejoined()).ifPresent(this::deleteIfReplicated);
    }
  }

  private void restartIfAllowed(CommandResult answer) {
    if (answer.kind() == CommandResult.Kind.DONE && !isRestarting) {
      isRestarting = true;
      restart.run();
    } else if (answer.kind() == CommandResult.Kind.REFUSED && isFirstWait()) {
      LOG.warnf(
          "This node repairs its store at its next start. It does not restart yet: %s.",
          answer.reason());
    }
  }

  /// Whether this node is a member, and the council has let it erase every damaged replica.
  private boolean hasRejoined() {
    return node.map().filter(map -> map.contains(node.id())).isPresent()
        && node.registers().damaged().isEmpty();
  }

  /// A stable cluster has everything. So has one that can do without this node. That is known
  /// sooner, which matters if the disk has no room for the old files and the new replicas. A forced
  /// partition may lack writes that only the old files have.
  private void deleteIfReplicated(Path folder) {
    ReplicationHealth health = node.maps().summary();
    if (isAnyForced()) {
      if (isFirstWait()) {
        LOG.warnf(
            "%s is kept, because of a forced recovery. It may have the only copy of some writes: see"
                + " 'trefoil recovery dump --help'. Move it to another disk if you need its space.",
            folder);
      }
    } else if (health.isStableIn(node.maps().epoch())) {
      deletion.run();
    } else if (node.map().orElseThrow().hasVote(node.id())) {
      // The steward lets a node without a vote stop, whatever the others have.
      askToStop(
          true,
          answer -> {
            if (answer.kind() == CommandResult.Kind.DONE && !isAnyForced()) {
              deletion.run();
            }
          });
    }
  }

  /// Runs off the event loop.
  private Optional<Path> delete() throws IOException {
    Optional<Path> folder = store.setAside();
    store.deleteSetAside();
    return folder;
  }

  private boolean isAnyForced() {
    return node.maps().summary().forced() > 0
        || node.map().orElseThrow().forced() > 0
        || node.map().orElseThrow().replicaSets().stream().anyMatch(set -> set.forced() > 0);
  }

  private void askToStop(boolean isDryRun, Consumer<CommandResult> onAnswer) {
    commands.run(
        number -> new Command.PrepareStop(number, settings.name(), isDryRun),
        PAUSE.toMillis(),
        onAnswer);
  }

  private boolean isFirstWait() {
    boolean isFirst = !isWaitLogged;
    isWaitLogged = true;
    return isFirst;
  }

  /// The seeds as the node shall see them. A node that has lost its store does not count itself as
  /// a seed. Every seed must take part in founding a cluster, so none is founded.
  List<Address> seeds(List<Address> resolved) {
    return lostStore().isEmpty()
        ? resolved
        : resolved.stream().filter(seed -> !seed.equals(settings.address())).toList();
  }

  /// The node's readiness, with the true reason if the node has lost its store and has not found
  /// its cluster yet.
  Readiness explain(Readiness readiness) {
    return lostStore()
        .map(
            folder ->
                ("The node's store was damaged, and is set aside in %s. The node waits for the other"
                        + " nodes of its cluster. Keep that folder: it may have the only copy of the"
                        + " data. If no other node has the data, move the folder out of the data"
                        + " directory, restart the node, and restore a backup.")
                    .formatted(folder))
        .map(reason -> new Readiness(false, reason, readiness.data()))
        .orElse(readiness);
  }

  private Optional<Path> lostStore() {
    return store.setAside().filter(_ -> node.map().isEmpty());
  }
}
