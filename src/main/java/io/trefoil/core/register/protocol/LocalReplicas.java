package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/// This node's replicas of whole partitions, as stabilization uses them: it compares them with
/// those of other voters, and installs what is missing here.
public interface LocalReplicas extends ReplicaDamage {

  /// Learns of every write that changes registers.
  interface WriteListener {

    /// A register changes; its write is not durable yet.
    void writeBegan(int partition, Key key, Register before, Register after);

    /// The oldest write of a partition that had begun is durable.
    void writeEnded(int partition);

    /// All registers of a partition are erased.
    void erased(int partition);
  }

  /// Adds a listener for the writes from now on.
  void listen(WriteListener listener);

  /// Begins or ends the copying of a partition from another voter. It lasts from before that voter
  /// is asked until all that it answered is durable here. No tombstone of the partition is
  /// forgotten meanwhile (!): an older answer may still hold the deleted value, and only the
  /// tombstone keeps it out. What is not installed when it ends is given up.
  void copying(int partition, boolean isCopying);

  /// Installs registers of another voter of the partition's present epoch. For each register, the
  /// higher accepted ballot and the higher promise are kept. If a promise of either voter forbids a
  /// record, the register protocol repairs the key.
  ///
  /// @param entries registers of that partition as they are copied in this epoch, tombstones
  ///   included
  /// @param floor the other voter's floor, below which nothing new may be accepted
  /// @param requestId comes back as [io.trefoil.core.machine.Input.Persisted] when all of it is
  ///   durable here, never within this call; not at all if the partition is erased meanwhile, or if
  ///   the copying ends before
  void install(int partition, List<StoredRegister> entries, Ballot floor, long requestId);

  /// Takes note of a part of a replica that was read from disk.
  void read(int partition, List<StoredRegister> registers);

  /// Takes note of what a whole replica holds: so many keys with a value, of so many bytes.
  void counted(int partition, long keys, long bytes);

  /// About how many keys have a value here.
  long keys();

  /// About how many bytes these take.
  long bytes();

  /// About how many keys of a partition have a value here; too few until its replica was counted.
  long keys(int partition);

  /// About how many bytes these take.
  long bytes(int partition);

  /// The partitions of which something accepted here a while ago is not known to be on all voters.
  BitSet overdue();

  /// The partitions of which so much is pending that not every key is repaired by itself. They must
  /// be compared as a whole.
  BitSet overflowed();

  /// Takes note that a replica here was found equal on all its voters: nothing accepted here until
  /// then is pending.
  ///
  /// @param untilNanos on the monotonic clock
  void foundEqual(int partition, long untilNanos);

  /// When the oldest record of a partition that is still pending here was accepted, on the
  /// monotonic clock; empty if none is pending.
  OptionalLong pendingSinceNanos(int partition);

  /// The keys of a partition in which another voter may differ, as far as they are known here. They
  /// only save work: the sums prove what differs.
  Set<Key> suspects(int partition);

  /// Adds to [#suspects], until the replica is found equal up to that time on the monotonic clock.
  void suspect(int partition, List<Key> keys, long nanos);

  /// Whether a key is pending, and stays so if its replica is found equal before that time.
  boolean isPendingSince(Key key, long nanos);

  /// The partitions of which there is a replica here, empty or not, with a vote or without. The
  /// caller may change the set.
  BitSet held();

  /// Erases the replica of a partition that this node does not vote for.
  ///
  /// @param requestId comes back as in [#install] when the erasure is durable
  void drop(int partition, long requestId);

  /// The floor of a partition: at or below this ballot nothing is promised or accepted.
  Ballot floor(int partition);
}
