package io.trefoil.core.machine;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.table.WatchedKeys;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A request to this node that is not an operation on keys: an admin command, a survey, a
/// broadcast, or the start or end of a watch.
///
/// The answer is an [Event] with the command's number:
/// - An admin command gets one [Event.CommandAnswered].
/// - A [Survey] gets one [Event.Surveyed], or an [Event.CommandAnswered] with a refusal if the
///   steward does not answer in time.
/// - A [Watch] gets any number of [Event.OfWatch]. [Unwatch] gets no answer.
/// - A [Broadcast] gets one [Event.BroadcastEnded].
public sealed interface Command {

  /// The number of the command, unique on this node.
  long number();

  /// A command that this node forwards to the steward, and repeats until it is answered.
  sealed interface OfSteward extends Command {}

  /// Moves a member's partitions to other members, so that it can be stopped for good. It is
  /// answered when the cluster map marks the member as leaving; the data moves afterwards.
  ///
  /// @param name the member's name
  record Decommission(long number, String name) implements OfSteward {}

  /// Cancels a decommission, also after the node has left the map.
  record Recommission(long number, String name) implements OfSteward {}

  /// Declares that the members with this name that are away will not return with their disks.
  /// Partitions that wait for them continue with their remaining replicas, which can lose writes
  /// that only the missing replicas had.
  record GiveUp(long number, String name) implements OfSteward {}

  /// Changes the replication factor. It is answered when the cluster map has the new factor; the
  /// partitions move afterwards.
  ///
  /// @param replicas 3 or 5
  record SetReplication(long number, int replicas) implements OfSteward {}

  /// Lets a cluster that waits for its restore serve clients. It is answered when the cluster map
  /// says so. In an open cluster it only sets which cluster this one replaces.
  ///
  /// @param replaces the id of the cluster whose clients should move here; 0 to leave that as it is
  /// @param descent the backups through which its data has come; empty to leave that as it is
  record Open(long number, long replaces, List<String> descent) implements OfSteward {}

  /// Asks whether a member may be stopped for a while without making keys unavailable. After a yes,
  /// the steward counts the member as stopped for some time. So two operators cannot both get
  /// permission for members of which only one can be spared.
  ///
  /// @param isDryRun whether only to ask, without reserving the permission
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

  /// Starts a watch. It lasts until [Unwatch] or `WatchEvent.Failed`.
  ///
  /// @param position the position that the watcher was last given, by any node; empty to begin now
  /// @param values whether each put comes with its value
  /// @param timeoutMillis how long the watch may take to begin
  record Watch(
      long number, WatchedKeys keys, Optional<String> position, boolean values, long timeoutMillis)
      implements Command {}

  /// Ends a [Watch].
  ///
  /// @param number the number of the watch
  record Unwatch(long number) implements Command {}

  /// A command for the broadcast machine.
  sealed interface OfBroadcast extends Command {}

  /// Sends a request to the hosts of all members, including this one.
  ///
  /// @param number higher than that of all earlier broadcasts of this run
  record Broadcast(long number, Value request) implements OfBroadcast {}

  /// Answers the [Event.BroadcastsHeard] with this number and sender.
  record AnswerBroadcasts(long number, NodeId sender, List<Value> answers) implements OfBroadcast {}

  /// Replaces a council that has lost its majority for good by its remaining members. A member does
  /// this itself; only other nodes forward the command.
  ///
  /// @param givenUp the members that are lost; all lost members of the council must be among them
  record ForceCouncil(long number, List<NodeId> givenUp) implements OfSteward {

    /// A member must not have answered for this long to count as lost.
    public static final Duration SILENCE = Duration.ofSeconds(10);
  }
}
