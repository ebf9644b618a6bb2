package io.trefoil.runtime.disk;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.runtime.host.WireStoreCodecs;
import io.trefoil.storage.StoreSettings;
import io.trefoil.storage.SyncPolicy;
import io.trefoil.storage.commit.CommitLoop;
import io.trefoil.storage.commit.StoreListener;
import io.trefoil.storage.rocks.RocksStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/// Measures how fast the store makes writes durable. For comparison it measures the bare disk: it
/// appends the same number of bytes to a file, with the same number of writes per sync. The
/// difference is the store's own cost.
public final class StoreBench {

  private static final long MAX_MICROS = TimeUnit.MINUTES.toMicros(1);
  private static final int KEYS = 100_000;

  /// The result of one measurement.
  ///
  /// @param what `store` or `disk`
  /// @param writers how many writes were in progress at a time
  /// @param writes how many writes became durable
  /// @param syncs how many syncs that took
  /// @param nanos how long the measurement took
  /// @param micros the time that each write took
  public record Row(
      String what, int writers, long writes, long syncs, long nanos, Histogram micros) {}

  private final Path folder;
  private final int valueBytes;
  private final Duration duration;

  /// A benchmark in a folder.
  ///
  /// @param folder holds the files, which are not deleted; must be empty or missing at first
  /// @param valueBytes the size of each value
  /// @param duration the time for each measurement
  public StoreBench(Path folder, int valueBytes, Duration duration) {
    this.folder = folder;
    this.valueBytes = valueBytes;
    this.duration = duration;
  }

  /// Measures the store, then the disk, with a number of writers.
  ///
  /// @throws IOException if the folder cannot be used or the disk fails
  public List<Row> measure(int writers) throws IOException, InterruptedException {
    List<Integer> groups = new ArrayList<>();
    StoreSettings settings = new StoreSettings(folder, "benchmark", 0);
    RocksStore store = RocksStore.open(settings, WireStoreCodecs.create(), new SecureRandom());
    Row kept = new Run(writers, groups).through(store);
    return List.of(kept, appended(writers, groups));
  }

  /// One measurement of the store. Each writer begins its next write when its last one is durable.
  /// One thread does everything but the waiting, as in a node.
  private final class Run implements StoreListener {

    private final int writers;
    private final List<Integer> groups;
    private final Histogram micros = new Histogram(MAX_MICROS, 3);
    private final long[] begun;
    private final CompletableFuture<Long> done = new CompletableFuture<>();
    private final long start = System.nanoTime();
    private CommitLoop commits;
    private int open;
    private long draws;

    Run(int writers, List<Integer> groups) {
      this.writers = writers;
      this.groups = groups;
      this.begun = new long[writers];
    }

    Row through(RocksStore store) throws IOException, InterruptedException {
      try (ExecutorService loop = Executors.newSingleThreadExecutor()) {
        commits = new CommitLoop(store, SyncPolicy.ALWAYS, loop, this);
        loop.execute(
            () -> {
              for (int writer = 0; writer < writers; writer++) {
                begin(writer);
              }
            });
        long nanos = done.join();
        loop.execute(commits::stop);
        loop.shutdown();
        loop.awaitTermination(1, TimeUnit.MINUTES);
        return new Row("store", writers, micros.getTotalCount(), groups.size(), nanos, micros);
      } catch (CompletionException failure) {
        throw new IOException(failure.getCause().getMessage(), failure);
      } finally {
        commits.close();
      }
    }

    private void begin(int writer) {
      open++;
      begun[writer] = System.nanoTime();
      commits.persist(draws++ * writers + writer, write(draws));
    }

    @Override
    public void persisted(long requestId) {
      int writer = (int) (requestId % writers);
      long now = System.nanoTime();
      micros.recordValue(Math.min(MAX_MICROS, (now - begun[writer]) / 1_000));
      open--;
      if (now - start < duration.toNanos()) {
        begin(writer);
      } else if (open == 0) {
        done.complete(now - start);
      }
    }

    @Override
    public void committed(int writes, long nanos) {
      groups.add(writes);
    }

    @Override
    public void failed(String reason) {
      done.completeExceptionally(new IOException(reason));
    }

    @Override
    public void fetched(long requestId, Register register) {
      failed("nothing was read");
    }

    @Override
    public void scanned(long requestId, ScanPage scanPage) {
      failed("nothing was scanned");
    }

    @Override
    public void unreadable(long requestId, int partition, String reason) {
      failed(reason);
    }
  }

  private Write write(long draw) {
    Ballot ballot =
        new Ballot(1, HybridTimestamp.ofMillis(System.currentTimeMillis()), new NodeId(1), draw);
    Value value = Value.of(new byte[valueBytes]);
    Register register = Register.accepting(ballot, Record.of(new Version(ballot), value));
    int place = (int) (draw * 7919 % KEYS);
    return new Write.OfRegister(
        new RegisterWrite.Changed(place % 4096, new Key("benchmark/" + place), register));
  }

  /// Appends groups of the same sizes to a file, each with one sync, until the time is over.
  private Row appended(int writers, List<Integer> groups) throws IOException {
    Histogram micros = new Histogram(MAX_MICROS, 3);
    int writeBytes = WireStoreCodecs.create().registers().encode().apply(sample()).length;
    long start = System.nanoTime();
    int syncs = 0;
    Path file = folder.resolve("store").resolve("benchmark.bare");
    try (FileChannel log =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      for (; syncs == 0 || System.nanoTime() - start < duration.toNanos(); syncs++) {
        int group = groups.get(syncs % groups.size());
        long begun = System.nanoTime();
        log.write(ByteBuffer.allocate(group * writeBytes));
        log.force(false);
        long took = (System.nanoTime() - begun) / 1_000;
        micros.recordValueWithCount(Math.min(MAX_MICROS, took), group);
      }
    } finally {
      Files.deleteIfExists(file);
    }
    long nanos = System.nanoTime() - start;
    return new Row("disk", writers, micros.getTotalCount(), syncs, nanos, micros);
  }

  private Register sample() {
    return write(1) instanceof Write.OfRegister(RegisterWrite.Changed(_, _, _, Register register))
        ? register
        : Register.EMPTY;
  }
}
