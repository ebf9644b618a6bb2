package io.trefoil.service;

import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.function.Function;

/// Limits the memory for values that are read into one answer, such as that of a batch or a
/// listing. Thread-safe.
///
/// The size of a value is unknown until it has been read, so each read must reserve the maximum
/// size. A request first waits until there is room for two such values: one for the read in
/// progress, and one for the values that it has collected. After that it never waits again, so
/// requests that hold memory cannot block each other. It reads more values at a time if there is
/// room, and ends its answer early if there is none ([Share#reserve]). Waiting clients are served
/// round-robin.
final class ReadMemory {

  /// The maximum number of values that a request reads at the same time. More would not be faster.
  private static final int MAX_VALUES = 64;

  private final Budget budget;
  private final long largestValue;
  private final Duration timeout;

  /// The waiting requests of each client, with the client to serve next first.
  private final SequencedMap<String, Queue<Share>> waiting = new LinkedHashMap<>();

  /// @param timeout how long a request waits for memory
  ReadMemory(Budget budget, long largestValue, Duration timeout) {
    this.budget = budget;
    this.largestValue = largestValue;
    this.timeout = timeout;
  }

  /// Runs `work` when there is room, and frees its memory when it ends. If there is no room within
  /// the timeout, the result fails with a [ProblemException], and the work has not begun.
  ///
  /// @param loop runs the work later, on the event loop of its request
  /// @param work reads the values and makes the answer
  <T> Uni<T> use(String client, Executor loop, Function<Share, Uni<T>> work) {
    Share share = begin(client);
    return Uni.createFrom()
        .<Share>emitter(
            turn -> enter(client, share, () -> loop.execute(() -> turn.complete(share))))
        .ifNoItem()
        .after(timeout)
        .failWith(share.hold::refuse)
        .flatMap(work::apply)
        .onTermination()
        .invoke(share::close);
  }

  /// Opens an empty share without waiting. It must be closed.
  Share begin(String client) {
    return new Share(budget.open(client));
  }

  private synchronized void enter(String client, Share share, Runnable start) {
    share.start = start;
    waiting.computeIfAbsent(client, _ -> new ArrayDeque<>()).add(share);
    admit();
  }

  /// Starts every waiting request that fits. A client that was served moves to the end of the
  /// order.
  private synchronized void admit() {
    long first = Math.min(2 * largestValue, budget.capacity());
    Iterator<String> clients = waiting.keySet().iterator();
    while (clients.hasNext()) {
      String client = clients.next();
      Share next = waiting.get(client).element();
      if (next.isClosed || next.resize(first)) {
        Queue<Share> own = waiting.remove(client);
        own.remove();
        if (!own.isEmpty()) {
          waiting.put(client, own);
        }
        next.start.run();
        clients = waiting.keySet().iterator();
      }
    }
  }

  /// The memory of one request: the values that it has read, and the room reserved for the next
  /// ones.
  final class Share {
    private final Budget.Hold hold;
    private Runnable start;
    private long held;
    private long read;
    private volatile boolean isClosed;

    private Share(Budget.Hold hold) {
      this.hold = hold;
    }

    /// Reserves memory for the next values, without waiting, and gives back what earlier reads did
    /// not need. Beyond the first value, it leaves half of the free memory to other requests.
    ///
    /// @param wanted how many values the request still needs
    /// @return how many it may read now; 0 if there is no memory for one. That happens only after
    ///   the request has read at least the size of the largest value
    int reserve(int wanted) {
      synchronized (ReadMemory.this) {
        long room = (held + hold.room() / 2 - read) / largestValue;
        int values = Math.clamp(room, 1, Math.min(wanted, MAX_VALUES));
        long most = budget.capacity();
        boolean fits = read < most && resize(Math.min(read + values * largestValue, most));
        admit();
        return fits ? values : 0;
      }
    }

    private boolean resize(long bytes) {
      boolean fits = hold.tryGrow(bytes - held);
      held = fits ? bytes : held;
      return fits;
    }

    /// Takes memory for data that already exists.
    ///
    /// @throws ProblemException if there is no room
    void keep(long bytes) {
      synchronized (ReadMemory.this) {
        hold.grow(bytes);
      }
    }

    /// Records that a value of this size was read. Its memory was reserved before.
    void add(long bytes) {
      read += bytes;
    }

    /// The total size in bytes of the values read so far.
    long bytes() {
      return read;
    }

    void close() {
      isClosed = true;
      hold.close();
      admit();
    }
  }
}
