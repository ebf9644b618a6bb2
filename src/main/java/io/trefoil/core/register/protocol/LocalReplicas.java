package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/// This node's replicas of whole partitions, as stabilization sees them. The register machine owns
/// all writes to registers. Stabilization compares replicas with those of other voters, and uses
/// this interface to install what is missing, to erase surplus replicas, and to report what it
/// found.
///
/// A key is *pending* from the moment this node accepts a record for it until the node knows that
/// all voters hold that record. All times are nanoseconds on this node's monotonic clock.
public interface LocalReplicas extends ReplicaDamage {

  /// Observes every change of a register, so that checksums can be updated without reading the
  /// disk.
  interface WriteListener {

    /// A register has changed in memory, and its write is not durable yet. A register that did not
    /// exist before, or is being removed, is given as [Register#EMPTY].
    void writeBegan(int partition, Key key, Register before, Register after);

    /// The partition's oldest unfinished write has become durable. Called once for each
    /// [#writeBegan].
    void writeEnded(int partition);

    /// All registers of the partition are being erased.
    void erased(int partition);
  }

  /// Adds a listener, which is told of all writes that begin from now on.
  void listen(WriteListener listener);

  /// Marks the start or the end of copying a partition from another voter. The mark must be set
  /// before that voter is first asked, and stay until everything that it sent is durable here.
  ///
  /// A page from the other voter can be out of date when it arrives, and contain a value that has
  /// been deleted since. Only the local tombstone keeps that value from being installed. So no
  /// tombstone of the partition is removed while the mark is set
  /// (`MovingVotersTest.aTombstoneIsKeptWhileItsPartitionIsCopied`).
  ///
  /// @param isCopying false ends the copying, and abandons the registers that [#install] has had to
  ///   put off
  void copying(int partition, boolean isCopying);

  /// Merges registers from another voter of the partition's current epoch into the local replica.
  /// Each key keeps the record with the higher accepted ballot, and the higher promise. If a
  /// promise of one voter forbids the other voter's record, the key is first rewritten under a new
  /// ballot, which needs a quorum and can take long.
  ///
  /// @param entries registers of the partition, tombstones included, as [StoredRegister#copiedIn]
  ///   returns them for the current epoch
  /// @param floor the other voter's floor. The local floor rises to it
  /// @param requestId comes back as [io.trefoil.core.machine.Input.Persisted] when all entries are
  ///   durable, but never during this call. It may never come back if the replica is erased or the
  ///   copying ends first
  void install(int partition, List<StoredRegister> entries, Ballot floor, long requestId);

  /// Reports registers that stabilization has read from the local disk. They are searched for
  /// orphans, such as tombstones whose removal was interrupted.
  void read(int partition, List<StoredRegister> registers);

  /// Corrects the statistics of a partition, after its whole replica was read or its saved
  /// statistics were restored.
  ///
  /// @param keys the number of keys that have a value
  /// @param bytes the size of these keys' registers, as in [StoredRegister#bytes]
  void counted(int partition, long keys, long bytes);

  /// The approximate number of keys with a value on this node.
  long keys();

  /// The approximate size in bytes of the keys with a value on this node.
  long bytes();

  /// The approximate number of keys with a value in one partition. After a crash it is too low
  /// until the partition has been [counted][#counted].
  long keys(int partition);

  /// The approximate size in bytes of the keys with a value in one partition.
  long bytes(int partition);

  /// The partitions that have overflowed, or have a key that has been pending for longer than a
  /// repair normally takes (about five seconds). Some voter probably lacks a record of these
  /// partitions.
  BitSet overdue();

  /// The partitions that stabilization should compare soon. Some have overflowed: they have lost
  /// entries from the bounded list of pending keys, and those keys are not repaired one by one. In
  /// the others, reads of one replica wait for [#foundEqual], to learn that the records are chosen.
  BitSet toCompare();

  /// Reports that comparisons have found a partition's replica equal on all voters. This must be
  /// true, because reads of one replica then take its records as chosen.
  ///
  /// @param untilNanos the keys that were accepted here up to this time are no longer pending
  void foundEqual(int partition, long untilNanos);

  /// The earliest time for which [#foundEqual] would clear a pending key or the overflow of a
  /// partition; empty if nothing is pending.
  OptionalLong pendingSinceNanos(int partition);

  /// The *suspects* of a partition: the keys in which another voter's replica is likely to differ.
  /// They are a hint that saves reading. The set may be wrong or incomplete, because the checksums
  /// decide whether replicas are equal.
  Set<Key> suspects(int partition);

  /// Adds keys to the [#suspects], if there is memory for them. They stay at least until
  /// [#foundEqual] is called with `nanos` or a later time.
  void suspect(int partition, List<Key> keys, long nanos);

  /// Whether a key is pending, and was last accepted or taken up for repair at or after `nanos`.
  /// Such a key stays pending even if a comparison that began at `nanos` finds the replicas equal.
  boolean isPendingSince(Key key, long nanos);

  /// The partitions of which this node has a replica, including empty replicas and those for which
  /// it no longer votes. The caller may modify the set.
  BitSet held();

  /// Erases the local replica of a partition. Does nothing if this node votes for the partition.
  ///
  /// @param requestId comes back as in [#install] when the erasure is durable, and also if nothing
  ///   was erased
  void drop(int partition, long requestId);

  /// The [floor][PartitionReplica] of a partition's local replica; [Ballot#ZERO] if there is no
  /// replica.
  Ballot floor(int partition);
}
