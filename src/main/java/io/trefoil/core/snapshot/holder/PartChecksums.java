package io.trefoil.core.snapshot.holder;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.register.protocol.ReplicaChecksums;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The checksums that this node's replicas had when it froze a part of a snapshot.
///
/// They describe what the node has written, not what its disk holds. If they equal those of the
/// other holders, this node may be the only one that is read. So it hashes the registers of each
/// partition as it reads them, and the last page is sent only if the sum is the checksum. A read
/// with a prefix or a gap is not verified here.
final class PartChecksums {

  private final Map<Integer, Progress> replicas = new LinkedHashMap<>();

  private static final class Progress {
    final long hash;
    final long epoch;

    /// The hash of the registers up to [#last].
    long read;

    Optional<Key> last = Optional.empty();

    Progress(ReplicaChecksums.Checksum noted) {
      this.hash = noted.hash();
      this.epoch = noted.epoch();
    }

    boolean hasRead(Key key) {
      return last.isPresent() && key.compareTo(last.get()) <= 0;
    }
  }

  /// Notes the checksums of this node's replicas, as many as fit into a message. Call this in the
  /// turn that freezes the part.
  PartChecksums(ReplicaChecksums checksums, int partitions) {
    for (int i = 0; i < partitions && replicas.size() < ReplicaChecksums.MAX_IN_MESSAGE; i++) {
      int partition = i;
      checksums
          .checksum(partition)
          .ifPresent(noted -> replicas.put(partition, new Progress(noted)));
    }
  }

  /// The hashes by partition.
  Map<Integer, Long> hashes() {
    Map<Integer, Long> hashes = new LinkedHashMap<>();
    replicas.forEach((partition, replica) -> hashes.put(partition, replica.hash));
    return hashes;
  }

  /// Takes a page that was read from the part. A page may be read again, also with other bounds.
  ///
  /// @param isLast whether the selection ends with it
  /// @return false if the partition has now been read without a gap, and differs from its checksum
  boolean verify(Selection.InSnapshot selection, List<StoredRegister> page, boolean isLast) {
    Progress replica = replicas.get(selection.partition());
    if (replica == null
        || !selection.prefix().isEmpty()
        || !selection.after().map(replica::hasRead).orElse(true)) {
      return true;
    }
    for (StoredRegister stored : page) {
      if (!replica.hasRead(stored.key())) {
        replica.read += ReplicaChecksums.hashOf(stored.key(), stored.register(), replica.epoch);
        replica.last = Optional.of(stored.key());
      }
    }
    return !isLast || replica.read == replica.hash;
  }
}
