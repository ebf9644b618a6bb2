package io.trefoil.core.operation;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import java.util.List;
import java.util.Optional;

/// How an operation ended: exactly one of done, refused, not done, unknown.
public sealed interface Outcome {

  /// The same outcome. Of a refused write it has only the version of the record that was checked,
  /// because the value may be large.
  default Outcome withoutValue() {
    return this instanceof Refused(var current)
        ? new Refused(current.map(record -> Record.tombstone(record.version())))
        : this;
  }

  /// The size of the value that a read found, in bytes; 0 for all other outcomes.
  default int foundBytes() {
    return this instanceof Found(var record) ? record.map(Record::valueBytes).orElse(0) : 0;
  }

  /// A finished read.
  ///
  /// @param record what the client sees; empty if the key has no value
  record Found(Optional<Record> record) implements Outcome {}

  /// The registers of the voters that answered in time.
  record Inspected(List<ReplicaState> replicaStates) implements Outcome {}

  /// A finished write.
  ///
  /// @param version the new version
  /// @param acknowledgements number of voters that had acknowledged it by then
  record Done(Version version, int acknowledgements) implements Outcome {}

  /// The condition did not hold; nothing was changed.
  ///
  /// @param current the record that was checked, if the key had a value. If the operation was
  ///   refused before and is repeated, the record has only its version
  record Refused(Optional<Record> current) implements Outcome {}

  /// Nothing was changed, and nothing will be. The client may repeat the operation.
  record NotDone(Reason reason) implements Outcome {}

  /// The change was made or not, and nothing can tell which.
  record Unknown(Reason reason) implements Outcome {}

  /// Why an operation has no definite result.
  sealed interface Reason {

    /// Too few voters answered in time.
    ///
    /// @param missing the voters that did not answer
    record NoQuorum(List<NodeId> missing) implements Reason {}

    /// Voters answered, but other operations on the key interfered, or a clock was far off.
    record Contended() implements Reason {}

    /// This node has no cluster map yet, or is stopping.
    record NotReady() implements Reason {}

    /// The client's time was over before this node could begin.
    record Late() implements Reason {}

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
