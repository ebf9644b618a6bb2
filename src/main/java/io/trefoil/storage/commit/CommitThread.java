package io.trefoil.storage.commit;

import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.storage.Store;
import io.trefoil.storage.SyncPolicy;
import io.trefoil.storage.commit.CommitLoop.PendingWrite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// The thread that writes to the store: it takes all waiting writes, commits them as one group,
/// reports them, and starts again.
final class CommitThread {

  /// The largest size of a group, because its writes are copied into native memory together.
  private static final long GROUP_BYTES = 16L << 20;

  private static final long WRITE_BYTES = 256;

  /// Takes the groups that were committed.
  @FunctionalInterface
  interface CommitListener {
    /// @param nanos how long the commit took
    void committed(List<PendingWrite> group, long nanos);
  }

  private final Store store;
  private final SyncPolicy policy;
  private final CommitListener listener;
  private final Consumer<Throwable> failed;
  private final BlockingQueue<List<PendingWrite>> waiting = new LinkedBlockingQueue<>();
  private final Thread thread;
  private long lastSync = System.nanoTime();
  private boolean dirty;
  private boolean isEnding;

  /// The writes for which the last group had no room.
  private List<PendingWrite> rest = List.of();

  /// A thread that is not started yet.
  ///
  /// @param failed takes the reason when the store fails; then the thread ends
  CommitThread(
      Store store, SyncPolicy policy, CommitListener listener, Consumer<Throwable> failed) {
    this.store = store;
    this.policy = policy;
    this.listener = listener;
    this.failed = failed;
    this.thread = Thread.ofPlatform().daemon().name("trefoil-storage").unstarted(this::run);
  }

  /// Starts the thread.
  void start() {
    thread.start();
  }

  /// Submits the writes of one iteration of the event loop, at least one.
  void submit(List<PendingWrite> iteration) {
    waiting.add(iteration);
  }

  /// Commits and syncs all submitted writes and ends the thread.
  void finish() {
    waiting.add(List.of());
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException _) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// Commits one group and reports it, or reports the failure.
  ///
  /// @return whether it was committed
  boolean commit(List<PendingWrite> group) {
    try {
      long start = System.nanoTime();
      store.commit(writes(group), policy.always());
      dirty = !policy.always();
      listener.committed(group, System.nanoTime() - start);
      return true;
    } catch (IOException | RuntimeException | Error failure) {
      failed.accept(failure);
      return false;
    }
  }

  private static List<Write> writes(List<PendingWrite> group) {
    List<Write> writes = new ArrayList<>(group.size());
    for (PendingWrite each : group) {
      writes.add(each.write());
    }
    return writes;
  }

  private void run() {
    boolean goesOn = true;
    while (goesOn) {
      goesOn = commitNext();
    }
  }

  /// Commits the next group, and tells whether the thread goes on.
  private boolean commitNext() {
    List<List<PendingWrite>> iterations = new ArrayList<>();
    isEnding |= collect(iterations, rest.isEmpty() && !isEnding);
    List<PendingWrite> all = new ArrayList<>(rest);
    iterations.forEach(all::addAll);
    int end = groupEnd(all);
    rest = List.copyOf(all.subList(end, all.size()));
    boolean isLast = isEnding && rest.isEmpty();
    return (end == 0 || commit(all.subList(0, end))) && syncIfDue(isLast) && !isLast;
  }

  /// Adds all waiting iterations.
  ///
  /// @return whether the mark of the end was among them
  private boolean collect(List<List<PendingWrite>> iterations, boolean mustWait) {
    try {
      List<PendingWrite> first = mustWait ? next() : null;
      if (first != null) {
        iterations.add(first);
      }
      waiting.drainTo(iterations);
      return iterations.contains(List.of());
    } catch (InterruptedException _) {
      return true;
    }
  }

  /// Waits for an iteration, but not beyond the time of the next sync.
  private List<PendingWrite> next() throws InterruptedException {
    return dirty ? waiting.poll(nanosToSync(), TimeUnit.NANOSECONDS) : waiting.take();
  }

  private static int groupEnd(List<PendingWrite> all) {
    long bytes = 0;
    int end = 0;
    while (end < all.size() && bytes < GROUP_BYTES) {
      bytes += bytesOf(all.get(end++).write());
    }
    return end;
  }

  private static long bytesOf(Write write) {
    return switch (write) {
      case Write.OfRegister(RegisterWrite.Changed changed) -> bytesOf(changed);
      case Write.OfRegister(RegisterWrite.Page(var all)) ->
          all.stream().mapToLong(CommitThread::bytesOf).sum();
      default -> WRITE_BYTES;
    };
  }

  private static long bytesOf(RegisterWrite.Changed write) {
    return WRITE_BYTES + write.register().payloadBytes();
  }

  private boolean syncIfDue(boolean last) {
    if (!dirty || !last && nanosToSync() > 0) {
      return true;
    }
    try {
      store.sync();
      dirty = false;
      lastSync = System.nanoTime();
      return true;
    } catch (IOException | RuntimeException | Error failure) {
      failed.accept(failure);
      return false;
    }
  }

  private long nanosToSync() {
    return lastSync + policy.interval().toNanos() - System.nanoTime();
  }
}
