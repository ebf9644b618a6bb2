package io.trefoil.cli.backup;

import io.trefoil.cli.backup.file.Backup;
import io.trefoil.cli.backup.file.SavedRecord;
import io.trefoil.cli.load.RecordLine;
import io.trefoil.cli.load.RecordSource;
import io.trefoil.client.Trefoil;
import io.trefoil.core.model.Key;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import org.apache.commons.codec.digest.MurmurHash3;

/// The selected keys that a cluster has, but that a restore would not write. They are returned as
/// records without a value.
///
/// Only 64-bit hashes of the backup's keys are kept in memory, so a collision can spare a key, but
/// never delete one. If even those would be too many, the hashes are divided among several passes.
/// Each pass reads the backup, and lists the cluster's keys.
final class SurplusKeys implements RecordSource {

  /// The hashes of one pass take about 32 MB.
  static final int KEYS_PER_PASS = 4_000_000;

  private final Backup backup;
  private final KeySelection selection;
  private final Trefoil store;
  private final InstantSource clock;
  private final int passes;
  private final long[] hashes;
  private int count;
  private int pass = -1;
  private Iterator<String> listed = Collections.emptyIterator();

  /// @param selected how many records of the backup are selected
  /// @param clock tells the cluster's time
  SurplusKeys(
      Backup backup,
      KeySelection selection,
      long selected,
      Trefoil store,
      InstantSource clock,
      int keysPerPass) {
    this.clock = clock;
    this.backup = backup;
    this.selection = selection;
    this.store = store;
    this.passes = (int) Math.max(1, Math.ceilDiv(selected, keysPerPass));
    this.hashes = new long[(int) Math.min(selected, keysPerPass + keysPerPass / 10)];
  }

  @Override
  public Optional<RecordLine> next() throws IOException {
    while (listed.hasNext() || beginPass()) {
      String key = listed.next();
      long hash = hash(key);
      if (isInPass(hash) && Arrays.binarySearch(hashes, 0, count, hash) < 0) {
        return Optional.of(new RecordLine.Entry(0, new Key(key), new byte[0]));
      }
    }
    return Optional.empty();
  }

  /// False after the last pass, and at once for an empty cluster.
  private boolean beginPass() throws IOException {
    if (++pass >= passes) {
      return false;
    }
    listed = selection.listedIn(store);
    if (!listed.hasNext()) {
      return false;
    }
    count = 0;
    backup.forEach(this::remember);
    Arrays.sort(hashes, 0, count);
    return true;
  }

  /// A value that has expired is not restored, so its key should have no value afterwards.
  private void remember(SavedRecord saved) {
    long hash = hash(saved.key().text());
    boolean hasExpired = saved.expiresAtMillis() != 0 && saved.expiresAtMillis() <= clock.millis();
    if (isInPass(hash) && selection.contains(saved.key().text()) && !hasExpired) {
      hashes[count++] = hash;
    }
  }

  private boolean isInPass(long hash) {
    return Math.floorMod(hash, passes) == pass;
  }

  private static long hash(String key) {
    return MurmurHash3.hash128x64(key.getBytes(StandardCharsets.UTF_8))[0];
  }

  @Override
  public void close() {}
}
