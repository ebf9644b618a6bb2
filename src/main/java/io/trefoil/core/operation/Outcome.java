package io.trefoil.core.operation;

import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.SnapshotId;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.model.table.Unavailable;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/// How a client's request ended. Each request has exactly one outcome. For a change there are four
/// cases: it took effect ([Done], [Unchanged]); it was evaluated and rejected ([Refused],
/// [Invalid]); it certainly had no effect ([NotDone]); or it may have had an effect ([Unknown]). A
/// read is never unknown, because it changes nothing.
public sealed interface Outcome {

  /// The outcome that corresponds to a change's result.
  ///
  /// @param acknowledgements how many voters are known to have accepted the change
  static Outcome of(ChangeResult result, int acknowledgements) {
    return switch (result) {
      case ChangeResult.Written(var version, var reply) ->
          new Done(version, acknowledgements, reply);
      case ChangeResult.Kept(var reply) -> new Unchanged(reply);
      case ChangeResult.Refused(var current) -> new Refused(current);
      case ChangeResult.Invalid(var cause) ->
          cause == ChangeResult.Cause.SUPERSEDED
              ? new Unknown(new Reason.Superseded())
              : new Invalid(cause);
      case ChangeResult.Read(var record) -> new Found(record);
      case ChangeResult.Transacted(var results) ->
          new Transacted(
              results.stream().map(each -> of(each, acknowledgements)).toList(),
              result.isSuccess());
    };
  }

  /// The size of the reply of a change, in bytes; 0 if there is none.
  default int replyBytes() {
    return switch (this) {
      case Done(_, _, var reply) -> reply.map(value -> value.bytes().length).orElse(0);
      case Unchanged(var reply) -> reply.bytes().length;
      case Transacted(var outcomes, _) -> outcomes.stream().mapToInt(Outcome::foundBytes).sum();
      case Found _, Inspected _, Listed _, OfStore _, Refused _, Invalid _, NotDone _, Unknown _ ->
          0;
    };
  }

  /// The size of the value that a read found, in bytes; 0 for all other outcomes.
  default int foundBytes() {
    return this instanceof Found(var record, _) ? record.map(Record::valueBytes).orElse(0) : 0;
  }

  /// The result of a read.
  ///
  /// @param record empty if the key has no value
  /// @param wallMillis the cluster time of the read, in milliseconds since 1970. It is always
  ///   before the record's expiry
  record Found(Optional<Record> record, long wallMillis) implements Outcome {

    /// The value may have expired while the answer was on its way from the voters. The time is then
    /// set to just before the expiry, so that the remaining time to live is never negative.
    public Found {
      if (record.isPresent() && record.get().isExpiredAt(wallMillis)) {
        wallMillis = record.get().expiresAtMillis() - 1;
      }
    }

    /// A result for a caller that does not need the time of the read.
    public Found(Optional<Record> record) {
      this(record, 0);
    }
  }

  /// The registers of the voters that answered in time.
  record Inspected(List<ReplicaState> replicaStates) implements Outcome {}

  /// One page of a listing. Each key is shown as it was at some moment of the listing. A page can
  /// have fewer keys than were asked for, even none, and still not be the last one.
  ///
  /// @param keys in the order of their bytes
  /// @param next the next page starts after this key; empty for the last page
  /// @param unavailable what a partial listing has left out
  record Listed(List<ListedKey> keys, Optional<Key> next, Unavailable unavailable)
      implements Outcome {}

  /// The result of a [SnapshotRequest], a [CountRequest] or an [IngestRequest].
  sealed interface OfStore extends Outcome {}

  /// A new snapshot.
  ///
  /// @param wallMillis its time, in milliseconds since 1970
  record SnapshotTaken(SnapshotId id, long wallMillis) implements OfStore {}

  /// One page of a snapshot. It may be empty, and still not be the last one.
  ///
  /// @param records each has a value and no lock
  /// @param rest the request for the next page; empty for the last page
  record SnapshotPage(SequencedMap<Key, Record> records, Optional<SnapshotRequest.Read> rest)
      implements OfStore {}

  /// There is no such snapshot: it could not be taken, has been freed, or has lost a part.
  record NoSnapshot() implements OfStore {}

  /// The keys with a value in some partitions.
  ///
  /// @param bytes of those keys and their values
  /// @param uncounted the partitions that are left out, because only a listing can count them
  /// @param expired the keys of the other partitions that are left out, because only a read can
  ///   tell whether they have a value
  record Counted(long keys, long bytes, List<Integer> uncounted, List<Key> expired)
      implements OfStore {}

  /// All voters hold a page of a restore. Any other outcome of an [IngestRequest] means that some
  /// of them may hold it.
  ///
  /// @param isAlone whether the nodes had stored nothing before but pages of this restore
  record PageStored(boolean isAlone) implements OfStore {}

  /// A page of a restore is not on all voters, so its values must be written one by one.
  record PageRefused() implements OfStore {}

  /// A change that wrote a new record.
  ///
  /// @param version the version of the new record
  /// @param acknowledgements how many voters were known to have accepted it
  /// @param reply the data for the client, such as the sum of an addition; empty if the change has
  ///   none
  record Done(Version version, int acknowledgements, Optional<Value> reply) implements Outcome {

    /// A write without a reply.
    public Done(Version version, int acknowledgements) {
      this(version, acknowledgements, Optional.empty());
    }
  }

  /// A reply without a version: of a call that wrote nothing, or of a program on several keys.
  record Unchanged(Value reply) implements Outcome {}

  /// A transaction that was evaluated.
  ///
  /// @param outcomes one for each operation
  /// @param isCommitted false if some operations are [Refused] or [Invalid]. Nothing was changed
  ///   then, and the other outcomes have no meaning
  record Transacted(List<Outcome> outcomes, boolean isCommitted) implements Outcome {}

  /// The condition did not hold; nothing was changed.
  ///
  /// @param current the version of the value that the key had; empty if it had none
  record Refused(Optional<Version> current) implements Outcome {}

  /// The change was rejected for a reason other than its condition; nothing was changed.
  record Invalid(ChangeResult.Cause cause) implements Outcome {}

  /// Nothing was changed, and nothing will be. The client may repeat the operation.
  record NotDone(Reason reason) implements Outcome {}

  /// The change may have been applied, or may still be applied later. It is safe to retry only with
  /// the same Idempotency-Key, or if applying it twice does no harm.
  record Unknown(Reason reason) implements Outcome {}

  /// Why an operation has no definite result.
  sealed interface Reason {

    /// So many voters are down that the rest cannot form a quorum.
    ///
    /// @param missing the voters that the membership protocol does not consider alive
    record NoQuorum(List<NodeId> missing) implements Reason {}

    /// The timeout expired, although enough voters seem to be alive.
    record TimedOut() implements Reason {}

    /// Voters answered, but another proposer interfered.
    record Contended() implements Reason {}

    /// A transaction held a key for too long.
    record Locked() implements Reason {}

    /// A voter refused the ballot as too far ahead of its clock.
    record ClockOff() implements Reason {}

    /// This node cannot serve clients now.
    enum NotReady implements Reason {
      /// It has no cluster map yet.
      NO_MAP,
      /// The council has not confirmed the node since its start.
      NO_LEASE,
      /// Another process with its identity runs, so this one is a clone.
      DUPLICATE,
      /// Its disk is an earlier copy.
      OUTDATED,
      /// Its name belongs to a member that has run at the same time as this process.
      NAME_TAKEN,
      /// It waits to take the place of the member with its name.
      REPLACING,
      /// It is a cluster of its own, and has met another cluster with the same name.
      SECOND_CLUSTER,
      /// It is stopping.
      STOPPING,
      /// Its event loop has not begun yet, or has ended.
      NOT_RUNNING,
      /// Its event loop gave no answer.
      SILENT
    }

    /// The timeout had expired before this node could start the operation, for example because the
    /// process was frozen.
    record Late() implements Reason {}

    /// This node does not know the cluster time, so it cannot compute an expiry.
    record TimeUnknown() implements Reason {}

    /// Too many operations are open on this node.
    record Overloaded() implements Reason {}

    /// Too few voters have space for a value.
    ///
    /// @param full the voters whose disk is full
    record DiskFull(List<NodeId> full) implements Reason {}

    /// The change was sent to a proposer, but its receipt may have been dropped, so nobody can tell
    /// whether it was applied.
    record Forgotten() implements Reason {}

    /// A later change of the same session has replaced the outcome of this one, if it had one.
    record Superseded() implements Reason {}
  }
}
