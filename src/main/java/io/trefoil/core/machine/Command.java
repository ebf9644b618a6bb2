package io.trefoil.core.machine;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.WatchEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A command of an operator, given to this node. Each is answered by one event with the same
/// number: [Event.Surveyed] for a survey, and [Event.CommandAnswered] for all others, and if there
/// was no answer. A watch is answered by many events, and its end by none.
public sealed interface Command {

  /// The number of the command, unique on this node.
  long number();

  /// A command that the steward carries out.
  sealed interface OfSteward extends Command {}

  /// Moves a member's partitions to others, so that it can be stopped for good.
  record Decommission(long number, String name) implements OfSteward {}

  /// Cancels a decommission.
  record Recommission(long number, String name) implements OfSteward {}

  /// Declares that a dead member will not return with its disk. Partitions that wait for it go on
  /// with what is left.
  record GiveUp(long number, String name) implements OfSteward {}

  /// Changes the number of replicas of each key. It is answered when the map has the number. The
  /// partitions move afterwards.
  record SetReplication(long number, int replicas) implements OfSteward {}

  /// Asks whether a member may be stopped for a while. A yes is valid for some time. Two members
  /// that are needed together do not both get one.
  ///
  /// @param isDryRun whether a yes only informs, and reserves nothing
  record PrepareStop(long number, String name, boolean isDryRun) implements OfSteward {

    /// Asks for the permission.
    public PrepareStop(long number, String name) {
      this(number, name, false);
    }
  }

  /// Asks how much every node stores, and which nodes have a complete replica of a partition.
  ///
  /// @param partition the partition; below 0 for none
  /// @param withConditions also asks for the condition of each partition
  record Survey(long number, int partition, boolean withConditions) implements OfSteward {}

  /// Asks to be told when keys change, until [Unwatch] or [WatchEvent.Failed].
  ///
  /// @param position where the watcher is, as another node said; empty to begin now
  /// @param values whether each put comes with its value
  /// @param timeoutMillis how long it waits for the beginning
  record Watch(
      long number, WatchedKeys keys, Optional<String> position, boolean values, long timeoutMillis)
      implements Command {}

  /// Ends a [Watch].
  ///
  /// @param number the number of the watch
  record Unwatch(long number) implements Command {}

  /// Replaces a council that has lost its majority for good by its remaining members.
  ///
  /// @param givenUp exactly the members of the council that are lost
  record ForceCouncil(long number, List<NodeId> givenUp) implements Command {

    /// A member must not have answered for this long to count as lost.
    public static final Duration SILENCE = Duration.ofSeconds(10);
  }
}
