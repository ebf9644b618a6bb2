package io.trefoil.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.node.RecoveredState;
import io.trefoil.core.node.Write;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// A store in memory that behaves like one on disk: commits wait until the test lets them through,
/// reads may need a thread, and everything can fail.
public final class SlowStore implements Store {

  @GuardedBy("this")
  private final MemoryStore kept = new MemoryStore(() -> 5);

  @GuardedBy("this")
  private final List<Integer> commits = new ArrayList<>();

  @GuardedBy("this")
  private final List<Boolean> durable = new ArrayList<>();

  private final Semaphore begun = new Semaphore(0);
  private final CountDownLatch synced = new CountDownLatch(1);
  private volatile CountDownLatch gate = new CountDownLatch(0);
  private volatile IOException failure;
  private volatile boolean forgetful;
  private volatile boolean holdsScans;
  private volatile String reader = "";

  /// What [#sync] throws; null for nothing.
  public volatile Exception syncFailure;

  /// The partitions that are known to be damaged.
  public final List<Integer> leftOut = new ArrayList<>();

  public void closeGate() {
    gate = new CountDownLatch(1);
  }

  /// Closes the gate, also for scans of whole partitions.
  public void holdPartitionScans() {
    holdsScans = true;
    closeGate();
  }

  public void openGate() {
    gate.countDown();
  }

  public void breakWith(IOException reason) {
    failure = reason;
  }

  public void forgetMemory() {
    forgetful = true;
  }

  /// Adds a write without a commit.
  public synchronized void seed(Write write) {
    kept.commit(List.of(write), true);
  }

  /// Waits until a commit is waiting.
  public void awaitCommit() throws InterruptedException {
    begun.acquire();
  }

  public boolean awaitSync(long time, TimeUnit unit) throws InterruptedException {
    return synced.await(time, unit);
  }

  /// How many writes each commit had.
  public synchronized List<Integer> commits() {
    return List.copyOf(commits);
  }

  public synchronized List<Boolean> durable() {
    return List.copyOf(durable);
  }

  public String readBy() {
    return reader;
  }

  @Override
  public DiskSpace space() {
    return DiskSpace.UNLIMITED;
  }

  @Override
  public synchronized RecoveredState recovered() {
    return kept.recovered();
  }

  @Override
  public void commit(List<Write> writes, boolean isDurable) throws IOException {
    begun.release();
    pass();
    synchronized (this) {
      kept.commit(writes, isDurable);
      commits.add(writes.size());
      durable.add(isDurable);
    }
  }

  @Override
  public void sync() throws IOException {
    switch (syncFailure) {
      case null -> synced.countDown();
      case IOException refused -> throw refused;
      default -> throw (RuntimeException) syncFailure;
    }
  }

  @Override
  public synchronized Register load(int partition, Key key) throws IOException {
    reader = Thread.currentThread().getName();
    check();
    return kept.load(partition, key);
  }

  @Override
  public synchronized Optional<Register> loadFromMemory(int partition, Key key) {
    return forgetful ? Optional.empty() : kept.loadFromMemory(partition, key);
  }

  @Override
  public ScanPage scan(Selection selection, int maxBytes) throws IOException {
    if (holdsScans && selection instanceof Selection.OfPartition) {
      pass();
    }
    check();
    synchronized (this) {
      return kept.scan(selection, maxBytes);
    }
  }

  @Override
  public void leaveOut(int partition) {
    leftOut.add(partition);
  }

  @Override
  public boolean blocks() {
    return true;
  }

  @Override
  public void close() {
    // What was kept is looked at after the loop has closed the store.
  }

  private void pass() throws IOException {
    try {
      gate.await();
    } catch (InterruptedException interrupted) {
      throw new IOException(interrupted);
    }
    check();
  }

  private void check() throws IOException {
    if (failure != null) {
      throw failure;
    }
  }
}
