package io.trefoil.core.stabilization.copy;

import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.stabilization.protocol.BucketSums;
import java.util.ArrayList;
import java.util.List;

/// A summary of the part of a copy that was read so far.
///
/// @param sums the sums of its registers
/// @param keys the number of registers that hold a value
/// @param bytes approximately how many bytes these take
/// @param writes how many writes of the copy had begun before the reading
public record CopyDigest(BucketSums sums, long keys, long bytes, long writes) {

  /// This digest with some more registers.
  ///
  /// @param epoch the voters' epoch
  CopyDigest plus(List<StoredRegister> registers, long epoch) {
    List<StoredRegister> copied = new ArrayList<>(registers.size());
    long moreKeys = keys;
    long moreBytes = bytes;
    for (StoredRegister stored : registers) {
      copied.add(stored.copiedIn(epoch));
      if (stored.register().record().filter(record -> record.value().isPresent()).isPresent()) {
        moreKeys++;
        moreBytes += stored.bytes();
      }
    }
    return new CopyDigest(sums.plus(copied), moreKeys, moreBytes, writes);
  }
}
