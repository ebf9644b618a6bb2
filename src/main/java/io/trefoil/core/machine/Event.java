package io.trefoil.core.machine;

import io.trefoil.core.model.Address;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.NodeUsage;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.PartitionCondition;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.report.ReportMessage;
import io.trefoil.core.operation.BroadcastResult;
import io.trefoil.core.operation.WatchEvent;
import java.util.List;
import java.util.Optional;

/// Something that a machine announces to its host. Metrics, logs, traces and the cluster's event
/// feed are made from events. Events also carry the answers to [Command]s.
public sealed interface Event {

  /// A member was discovered, or its state changed.
  ///
  /// @param name the operator's name for it
  /// @param before its earlier state; empty for a new member
  record MemberChanged(NodeId node, String name, Optional<MemberState> before, MemberState state)
      implements Event {}

  /// Other members said that this node is dead or has left. It refuted that.
  record DeathRefuted(MemberState state) implements Event {}

  /// Other members know a later run of this node at its address, so its data directory was restored
  /// from an older copy. The node stops voting, and the host ends the process. The next process has
  /// a higher run, and the council then decides whether its disk is outdated.
  record Replaced() implements Event {}

  /// The process has continued after a freeze. The host must answer with [Notice.CaughtUp].
  record Thawed(Now at) implements Event {}

  /// This node has told a process that it is a clone of a member that runs elsewhere.
  record CloneRefused(Peer process) implements Event {}

  /// A node has the name of this cluster, but belongs to one that was founded separately.
  ///
  /// @param name the node's name
  record OtherClusterMet(String name, Address address) implements Event {}

  /// This node has concluded that it is cut off from the other members, or that it no longer is.
  /// While isolated, it declares no member dead.
  record Isolated(boolean isolated) implements Event {}

  /// A cluster map came into force on this node.
  record MapAdopted(long epoch) implements Event {}

  /// This node holds a lease, for the first time or again.
  record LeaseHeld() implements Event {}

  /// This node lost its lease: a majority of the council has not answered for too long. It does not
  /// vote.
  record LeaseLost() implements Event {}

  /// An operator's command was carried out or refused.
  ///
  /// @param number the command's number
  /// @param refusal the message of a refusal; empty if it was carried out
  record CommandAnswered(long number, Optional<String> refusal) implements Event {}

  /// The answer to a survey.
  ///
  /// @param number the command's number
  /// @param nodeUsages how much every node stores that has reported recently
  /// @param complete the nodes with a complete replica of the partition; empty without one
  /// @param outdated the nodes that came back with an earlier copy of their disk
  /// @param conditions of each partition; empty unless they were asked for and are known
  record Surveyed(
      long number,
      List<NodeUsage> nodeUsages,
      List<NodeId> complete,
      List<NodeId> outdated,
      List<PartitionCondition> conditions)
      implements Event {}

  /// An event for watchers of this node.
  ///
  /// @param watches the numbers of their [Command.Watch]es
  record OfWatch(List<Long> watches, WatchEvent event) implements Event {}

  /// An operator forced a new council. Decisions that only the lost members knew are void.
  ///
  /// @param epoch the epoch of the forced map
  /// @param council the new council
  record CouncilForced(long epoch, List<NodeId> council) implements Event {}

  /// A replica has done its part of a client's operation. Announced once per operation, when the
  /// replica answers; an accepted record is then on disk.
  ///
  /// @param success whether it accepted or answered; false if the condition does not hold there
  /// @param record the accepted or returned record, if there is one
  /// @param nanos time from the request to the answer, in ns
  record ReplicaServed(
      OperationKind kind,
      Key key,
      int partition,
      boolean success,
      Optional<Record> record,
      long nanos)
      implements Event {}

  /// A step of a client's operation at its coordinator, for tracing.
  sealed interface Step extends Event {
    /// The number of the request, as in [Input.Asked].
    long number();
  }

  /// The coordinator sent a request to a voter, for the first time in a round or again.
  ///
  /// @param round counts the sets of voters that were asked, from 1; 0 for a batch
  record VoterAsked(long number, int round, NodeId voter, Question question) implements Step {}

  /// A voter answered.
  ///
  /// @param round the round of the request
  /// @param granted whether the voter did what was asked
  record VoterAnswered(long number, int round, NodeId voter, boolean granted) implements Step {}

  /// A request of a coordinator to a voter.
  enum Question {
    /// To send its register.
    READ,
    /// To apply a batch, as its proposer.
    SUBMIT
  }

  /// This node's replica of a partition has unreadable data. The node no longer votes for the
  /// partition.
  record ReplicaDamaged(int partition) implements Event {}

  /// This node's replica of a partition is now complete, after copying some of it.
  ///
  /// @param epoch the partition's epoch
  /// @param bytes size of the copied registers
  record CopyFinished(int partition, long epoch, long bytes) implements Event {}

  /// This node has returned to a partition that was forced to go on without it, and both sides had
  /// written the same key. The other side's later value stays. This node's value is kept under
  /// another key, as an [io.trefoil.core.model.OtherVersion].
  ///
  /// @param version the version of the value that was kept
  record OtherVersionKept(Key key, Version version) implements Event {}

  /// A message about statistics or the timeline has arrived. No machine handles these; the host
  /// does.
  record ReportHeard(NodeId from, ReportMessage message) implements Event {}

  /// A program or the function of a transaction has thrown an exception. It changed nothing, and
  /// its client is told to look into this node's log.
  record ProgramFailed(Throwable defect) implements Event {}

  /// A packet was rejected.
  ///
  /// @param reason a short word for the metric
  record PacketRejected(String reason) implements Event {}

  /// A node came back with an earlier copy of its disk. A council member announces it.
  record DiskOutdated(NodeId node) implements Event {}

  /// This node's disk is an earlier copy, or another process has its identity. The host ends the
  /// process. The next process starts with an empty store and a new identity.
  record IdentityVoid() implements Event {}

  /// The error of this node's wall clock has changed by a quarter of a second or more.
  ///
  /// @param skewMillis the local wall clock minus the cluster's time; 0 when the clock is right
  ///   again
  record ClockSkewed(long skewMillis) implements Event {}

  /// An event of the broadcast machine.
  sealed interface OfBroadcast extends Event {}

  /// Requests have arrived. The host must give a [Command.AnswerBroadcasts] with an answer for
  /// each.
  record BroadcastsHeard(long number, NodeId sender, List<Value> requests) implements OfBroadcast {}

  /// All nodes have answered a [Command.Broadcast], or are silent.
  record BroadcastEnded(long number, BroadcastResult result) implements OfBroadcast {}
}
