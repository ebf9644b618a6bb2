package io.trefoil.api.memory;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.trefoil.api.problem.Problem;
import io.trefoil.api.problem.ProblemException;
import io.trefoil.api.problem.ProblemKind;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Outcome;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;

/// The memory for values that are read for one answer: a batch or a list. The size of a value is
/// not known before it is read. So a request waits until there is room for twice the largest value:
/// half for the value that it reads, and half for those that it has read. With more room it reads
/// more values at a time. It keeps the memory of its values until its answer is made. After that,
/// the answer counts among the [UnreadAnswers].
@Singleton
public final class ReadMemory {

  /// An answer takes several times the memory of its values, while it is made.
  private static final int SHARE_OF_HEAP = 16;

  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /// How many values a request reads at the same time. More are not faster.
  private static final int MOST_VALUES = 64;

  private final Runnable unread;
  private final long capacity;
  private final long largestValue;
  private final Duration patience;
  private final Queue<Waiting> waiting = new ArrayDeque<>();
  private long free;
  private boolean isAdmitting;

  private record Waiting(Share share, UniEmitter<? super Share> turn, Context context) {

    /// Goes on in the context of its own request, if it has one. That holds its trace.
    void begin() {
      if (context == null || context == Vertx.currentContext()) {
        turn.complete(share);
      } else {
        context.runOnContext(_ -> turn.complete(share));
      }
    }
  }

  /// A sixteenth of the heap.
  @Inject
  ReadMemory(UnreadAnswers unread, TrefoilSettings settings) {
    this(
        unread::checkRoom,
        Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP,
        settings.limits().valueBytes(),
        PATIENCE);
  }

  /// @param unread fails if clients leave too much unread
  /// @param bytes size of the memory
  /// @param largestValue the largest size of a value; if it is more than half of the memory,
  ///   requests are served one at a time, and read one value at a time
  /// @param patience how long a request waits for its turn
  ReadMemory(Runnable unread, long bytes, long largestValue, Duration patience) {
    this.unread = unread;
    this.capacity = bytes;
    this.largestValue = largestValue;
    this.patience = patience;
    this.free = bytes;
  }

  /// Reads values when there is room for them. The memory is free again when that has ended,
  /// however it ends. Fails with a [ProblemException], and has done nothing, if there is no room
  /// for too long, or if clients do not read the answers that they already have.
  ///
  /// @param work reads the values and makes the answer
  public <T> Uni<T> use(Function<Share, Uni<T>> work) {
    return take()
        .flatMap(
            share ->
                Uni.createFrom()
                    .deferred(
                        () -> {
                          unread.run();
                          return work.apply(share);
                        })
                    .onTermination()
                    .invoke(share::close));
  }

  /// A share for data that arrives without a read, such as the changes of a watch. It holds nothing
  /// yet, and must be closed.
  public Share begin() {
    return new Share();
  }

  private Uni<Share> take() {
    var share = new Share();
    return Uni.createFrom()
        .<Share>emitter(turn -> enter(new Waiting(share, turn, Vertx.currentContext())))
        .ifNoItem()
        .after(patience)
        .failWith(ReadMemory::refusal)
        .onFailure()
        .invoke(share::close)
        .onCancellation()
        .invoke(share::close);
  }

  private static ProblemException refusal() {
    return new ProblemException(
        Problem.of(
            ProblemKind.OVERLOADED, "This node is reading too many values for other requests."));
  }

  private void enter(Waiting next) {
    synchronized (this) {
      waiting.add(next);
    }
    admit();
  }

  /// Begins the waiting requests that there is room for, in the order of arrival. A request that
  /// fails at once frees its memory, and so calls this method again. That inner call does nothing,
  /// because thousands of nested calls would overflow the stack.
  private void admit() {
    synchronized (this) {
      if (isAdmitting) {
        return;
      }
      isAdmitting = true;
    }
    for (Waiting next = next(); next != null; next = next()) {
      next.begin();
    }
  }

  /// The next request that there is room for; null if there is none.
  private synchronized Waiting next() {
    long first = Math.min(2 * largestValue, capacity);
    while (!waiting.isEmpty() && (first <= free || waiting.element().share.closed)) {
      Waiting next = waiting.remove();
      if (!next.share.closed) {
        next.share.hold(first);
        return next;
      }
    }
    isAdmitting = false;
    return null;
  }

  /// What one request holds.
  public final class Share {

    private long held;
    private long read;
    private boolean closed;

    private Share() {}

    /// Takes memory for the next values, without waiting. Half of what is free is left to others.
    ///
    /// @param wanted how many values the request still needs
    /// @return how many it may read now; 0 if there is no memory for one. That happens only after
    ///   the request has read at least the size of the largest value
    public int reserve(int wanted) {
      int values;
      synchronized (ReadMemory.this) {
        long room = (held + free / 2 - read) / largestValue;
        values = Math.clamp(room, 1, Math.min(wanted, MOST_VALUES));
        long needed = Math.min(read + values * largestValue, capacity);
        if (closed || read >= capacity || needed - held > free) {
          return 0;
        }
        hold(needed);
      }
      admit();
      return values;
    }

    /// Counts the values that were read.
    public void add(List<Outcome> outcomes) {
      for (Outcome outcome : outcomes) {
        if (outcome instanceof Outcome.Found(var record)) {
          read += record.flatMap(Record::value).map(value -> value.bytes().length).orElse(0);
        }
      }
    }

    /// Takes memory for something that is there already, without waiting.
    ///
    /// @throws ProblemException if there is none, or if clients do not read the answers that they
    ///   already have
    public void keep(long size) {
      unread.run();
      synchronized (ReadMemory.this) {
        if (closed || size > free) {
          throw refusal();
        }
        hold(held + size);
      }
    }

    /// Counts something else that is kept for the answer.
    public void add(int size) {
      read += size;
    }

    /// The size of all values that were read, in bytes.
    public long bytes() {
      return read;
    }

    private void hold(long bytes) {
      free -= bytes - held;
      held = bytes;
    }

    /// Gives back everything.
    public void close() {
      synchronized (ReadMemory.this) {
        closed = true;
        hold(0);
      }
      admit();
    }
  }
}
