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

/// The memory for values that are read for one answer: a batch or a list. The size of a value is
/// not known before it is read. So a request waits until there is room for twice the largest value:
/// half for the value that it reads, and half for those that it has read. With more room it reads
/// more values at a time. Clients that wait take turns.
final class ReadMemory {

  /// How many values a request reads at the same time. More are not faster.
  private static final int MAX_VALUES = 64;

  private final Budget budget;
  private final long largestValue;
  private final Duration timeout;

  /// By client, the next one first.
  private final SequencedMap<String, Queue<Share>> waiting = new LinkedHashMap<>();

  /// @param timeout how long a request waits for memory
  ReadMemory(Budget budget, long largestValue, Duration timeout) {
    this.budget = budget;
    this.largestValue = largestValue;
    this.timeout = timeout;
  }

  /// Reads values when there is room for them. The memory is free again when that has ended. Fails
  /// with a [ProblemException], and has done nothing, if there is no room for too long.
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

  /// A share that holds nothing yet. It must be closed.
  Share begin(String client) {
    return new Share(budget.open(client));
  }

  private synchronized void enter(String client, Share share, Runnable start) {
    share.start = start;
    waiting.computeIfAbsent(client, _ -> new ArrayDeque<>()).add(share);
    admit();
  }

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

  /// What one request holds.
  final class Share {
    private final Budget.Hold hold;
    private Runnable start;
    private long held;
    private long read;
    private volatile boolean isClosed;

    private Share(Budget.Hold hold) {
      this.hold = hold;
    }

    /// Takes memory for the next values, without waiting. Half of what is free is left to others.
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

    /// Takes memory for something that is there already, or throws a [ProblemException].
    void keep(long bytes) {
      synchronized (ReadMemory.this) {
        hold.grow(bytes);
      }
    }

    /// Counts what was read.
    void add(long bytes) {
      read += bytes;
    }

    /// The size of all that was read.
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
