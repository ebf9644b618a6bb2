package io.trefoil.cli.backup;

import io.trefoil.cli.backup.file.SavedRecord;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.LongAdder;
import org.apache.commons.codec.digest.MurmurHash3;

/// A checksum of keys, media types and values that does not depend on their order. It leaves out
/// the records that expire, because two equal sets of them would differ a moment later. Safe for
/// many threads.
final class RecordsChecksum {

  private final LongAdder count = new LongAdder();
  private final LongAdder sum = new LongAdder();

  void add(SavedRecord record) {
    if (record.expiresAtMillis() == 0) {
      long hash = MurmurHash3.hash128x64(record.value())[0];
      String all = hash + " " + record.contentType() + "\n" + record.key().text();
      sum.add(MurmurHash3.hash128x64(all.getBytes(StandardCharsets.UTF_8))[0]);
      count.increment();
    }
  }

  /// How many records it covers.
  long count() {
    return count.sum();
  }

  boolean matches(RecordsChecksum other) {
    return count() == other.count() && sum.sum() == other.sum.sum();
  }
}
