package io.trefoil.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/// Measures the free space of a store's disk, and stops the store before the disk is full. A store
/// that fills the disk fails in the middle of a write, and then needs space to be compacted or even
/// opened.
///
/// It measures ten times a second at most, so a quarter of the reserve must be larger than what is
/// written in a tenth of a second.
public final class DiskSpaceGuard {

  private static final Logger LOG = Logger.getLogger(DiskSpaceGuard.class);
  private static final long PERIOD_NANOS = Duration.ofMillis(100).toNanos();
  private static final long MIB = 1L << 20;

  /// A start that ends soon needs no spare file.
  private static final long SPARE_AFTER_NANOS = Duration.ofMinutes(1).toNanos();

  private final Path path;
  private final SpareFile spare;
  private final long startedAt;
  private final FileStore disk;
  private final long reserveBytes;
  private final LongSupplier nanos;
  private volatile boolean isSpareRefused;

  @GuardedBy("this")
  private DiskSpace space;

  @GuardedBy("this")
  private long measuredAt;

  /// A guard for the disk of a directory.
  ///
  /// @param reserveBytes how much should stay free
  /// @param nanos monotonic time
  public DiskSpaceGuard(Path path, long reserveBytes, LongSupplier nanos) throws IOException {
    this.path = path;
    this.disk = Files.getFileStore(path);
    this.reserveBytes = reserveBytes;
    this.nanos = nanos;
    this.spare = new SpareFile(path, reserveBytes / 4);
    this.startedAt = nanos.getAsLong();
    measure();
  }

  /// The space on the disk; measured now, if the last measurement is not too recent.
  public synchronized DiskSpace space() throws IOException {
    if (nanos.getAsLong() - measuredAt >= PERIOD_NANOS) {
      measure();
    }
    return space;
  }

  /// Takes space that can be given up later, if there is plenty. A quota may refuse it; then the
  /// store does without until its next start.
  public void keepSpare() throws IOException {
    if (isSpareRefused
        || reserveBytes <= 0
        || nanos.getAsLong() - startedAt <= SPARE_AFTER_NANOS
        || space().freeBytes() <= 2 * reserveBytes) {
      return;
    }
    try {
      spare.fill();
    } catch (IOException failure) {
      isSpareRefused = true;
      LOG.warnf("The disk of %s refuses a spare file: %s", path.toAbsolutePath(), failure);
      spare.giveUp();
    }
  }

  /// Makes sure that the store can work. If there is little space left, it gives the spare file up
  /// once, and goes on with less.
  ///
  /// @throws IOException with a message for the operator, if too little is free
  public void check() throws IOException {
    DiskSpace now = space();
    if (reserveBytes > 0 && reserveBytes >= now.totalBytes()) {
      throw new IOException(
          "trefoil.storage.reserve-bytes asks for %d MiB, but the disk of %s has only %d MiB"
              .formatted(reserveBytes / MIB, path.toAbsolutePath(), now.totalBytes() / MIB));
    }
    if (now.isUnusable() && spare.giveUp()) {
      now = measuredNow();
    }
    if (now.isUnusable() && (!spare.isGivenUp() || now.freeBytes() < reserveBytes / 16)) {
      throw new IOException(
          "The disk of %s is full: %d MiB are free, trefoil.storage.reserve-bytes asks for %d MiB"
              .formatted(path.toAbsolutePath(), now.freeBytes() / MIB, reserveBytes / MIB));
    }
  }

  private synchronized DiskSpace measuredNow() throws IOException {
    measure();
    return space;
  }

  @GuardedBy("this")
  private void measure() throws IOException {
    measuredAt = nanos.getAsLong();
    space = new DiskSpace(disk.getTotalSpace(), disk.getUsableSpace(), reserveBytes);
  }
}
