package io.trefoil.core.operation;

import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import java.util.List;
import java.util.Optional;

/// How an operation ended: exactly one of done, refused, not done, unknown.
public sealed interface Outcome {

  /// The outcome of a change that so many voters have acknowledged.
  static Outcome of(ChangeResult result, int acknowledgements) {
    return switch (result) {
      case ChangeResult.Written(var version, var reply) ->
          new Done(version, acknowledgements, reply);
      case ChangeResult.Kept(var reply) -> new Unchanged(reply);
      case ChangeResult.Refused(var current) -> new Refused(current);
      case ChangeResult.Invalid(var cause) -> new Invalid(cause);
    };
  }

  /// The size of the reply of a change, in bytes; 0 if there is none.
  default int replyBytes() {
    return switch (this) {
      case Done(_, _, var reply) -> reply.map(value -> value.bytes().length).orElse(0);
      case Unchanged(var reply) -> reply.bytes().length;
      case Found _, Inspected _, Refused _, Invalid _, NotDone _, Unknown _ -> 0;
    };
  }

  /// The size of the value that a read found, in bytes; 0 for all other outcomes.
  default int foundBytes() {
    return this instanceof Found(var record, _) ? record.map(Record::valueBytes).orElse(0) : 0;
  }

  /// A finished read.
  ///
  /// @param record what the client sees; empty if the key has no value
  /// @param wallMillis the cluster's time, in milliseconds since 1970; before the record's expiry
  record Found(Optional<Record> record, long wallMillis) implements Outcome {

    /// The value may have expired while the answer was on its way.
    public Found {
      if (record.isPresent() && record.get().isExpiredAt(wallMillis)) {
        wallMillis = record.get().expiresAtMillis() - 1;
      }
    }

    /// A read whose time is of no interest.
    public Found(Optional<Record> record) {
      this(record, 0);
    }
  }

  /// The registers of the voters that answered in time.
  record Inspected(List<ReplicaState> replicaStates) implements Outcome {}

  /// A finished write.
  ///
  /// @param version the new version
  /// @param acknowledgements number of voters that had acknowledged it by then
  /// @param reply what the change tells its client, such as a sum
  record Done(Version version, int acknowledgements, Optional<Value> reply) implements Outcome {

    /// A write without a reply.
    public Done(Version version, int acknowledgements) {
      this(version, acknowledgements, Optional.empty());
    }
  }

  /// A finished call that wrote nothing, so the key keeps its version.
  record Unchanged(Value reply) implements Outcome {}

  /// The condition did not hold; nothing was changed.
  ///
  /// @param current the version of the value that the key had; empty if it had none
  record Refused(Optional<Version> current) implements Outcome {}

  /// Refused for another reason than its condition; nothing was changed.
  record Invalid(ChangeResult.Cause cause) implements Outcome {}

  /// Nothing was changed, and nothing will be. The client may repeat the operation.
  record NotDone(Reason reason) implements Outcome {}

  /// The change was made or not, and nothing can tell which.
  record Unknown(Reason reason) implements Outcome {}

  /// Why an operation has no definite result.
  sealed interface Reason {

    /// So many voters are down that the others are no quorum.
    ///
    /// @param missing the voters that membership does not hold to be alive
    record NoQuorum(List<NodeId> missing) implements Reason {}

    /// The client's time ended, although enough voters seem to be alive.
    record TimedOut() implements Reason {}

    /// Voters answered, but another proposer interfered.
    record Contended() implements Reason {}

    /// A voter refused the ballot as too far ahead of its clock.
    record ClockOff() implements Reason {}

    /// This node cannot serve clients now.
    enum NotReady implements Reason {
      /// It has no cluster map yet.
      NO_MAP,
      /// The council has not confirmed it since its start.
      NO_LEASE,
      /// It is stopping.
      STOPPING,
      /// Its event loop has not begun yet, or has ended.
      NOT_RUNNING,
      /// Its event loop gave no answer.
      SILENT
    }

    /// The client's time was over before this node could begin.
    record Late() implements Reason {}

    /// The clocks that this node hears cannot tell the time, so no expiry can be computed.
    record TimeUnknown() implements Reason {}

    /// Too many operations are open on this node.
    record Overloaded() implements Reason {}

    /// Too few voters have space for a value.
    ///
    /// @param full the voters whose disk is full
    record DiskFull(List<NodeId> full) implements Reason {}

    /// The write was tried, but the replicas no longer remember how it ended.
    record Forgotten() implements Reason {}
  }
}
