package io.trefoil.service;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Adds to numbers. At this node, only one write per key is under way at a time. Additions that
/// arrive meanwhile are combined into the next write. So no client waits for long, even if many use
/// the same key.
@Singleton
public class Adder {

  private static final String TYPE = "text/plain";

  private static final long NANOS_PER_MILLI = 1_000_000;

  /// Extra time to wait after the timeout, because the node's own answer comes then and has more
  /// details.
  private static final long GRACE_MILLIS = 100;

  /// With spaces around it.
  private static final int LONGEST_NUMBER = 100;

  private final Function<Request, Uni<Outcome>> node;

  /// What waits for each key of which a write is under way.
  private final Map<Key, List<Addition>> waiting = new HashMap<>();

  /// Adds by writes of this node.
  @Inject
  Adder(NodeFacade node) {
    this(node::execute);
  }

  /// @param node executes an operation, as [NodeFacade#execute]
  Adder(Function<Request, Uni<Outcome>> node) {
    this.node = node;
  }

  /// A number after an addition.
  ///
  /// @param version the version that has this number; empty if it never had one of its own, because
  ///   more was added by the same write
  public record Sum(long number, Optional<Version> version) {}

  /// The addition of one client. It ends at its own timeout, even if it shares a write with other
  /// additions.
  private static final class Addition {

    private final long amount;
    private final long deadlineNanos;
    private UniEmitter<? super Sum> client;

    /// Whether a write with it is under way.
    private boolean isWriting;

    private boolean isOver;

    Addition(long amount, long timeoutMillis) {
      this.amount = amount;
      this.deadlineNanos = System.nanoTime() + timeoutMillis * NANOS_PER_MILLI;
    }

    /// Whether its client still waits.
    synchronized boolean isWanted() {
      return !isOver;
    }

    /// Takes part in a write, if its client still waits.
    synchronized boolean begin() {
      isWriting = !isOver;
      return isWriting;
    }

    /// The write was refused.
    synchronized void goBack() {
      isWriting = false;
    }

    /// Its time is over.
    synchronized ProblemException end() {
      isOver = true;
      return isWriting
          ? OutcomeProblems.unknown(new Outcome.Reason.Forgotten())
          : OutcomeProblems.notDone(new Outcome.Reason.Contended());
    }
  }

  /// Adds to the number that a key holds. Without a value it is 0. Fails with a [ProblemException].
  Uni<Sum> add(Key key, long amount, long timeoutMillis) {
    Addition addition = new Addition(amount, timeoutMillis);
    return Uni.createFrom()
        .<Sum>emitter(
            client -> {
              addition.client = client;
              enter(key, addition);
            })
        .ifNoItem()
        .after(Duration.ofMillis(timeoutMillis + GRACE_MILLIS))
        .failWith(addition::end);
  }

  private void enter(Key key, Addition addition) {
    boolean isFirst;
    synchronized (waiting) {
      isFirst = !waiting.containsKey(key);
      waiting.computeIfAbsent(key, _ -> new ArrayList<>()).add(addition);
    }
    if (isFirst) {
      next(key);
    }
  }

  /// Takes everything that waits, or ends if there is nothing.
  private void next(Key key) {
    List<Addition> together;
    synchronized (waiting) {
      together = waiting.get(key);
      if (together.isEmpty()) {
        waiting.remove(key);
        return;
      }
      waiting.put(key, new ArrayList<>());
    }
    read(key, together);
  }

  /// Reads the number for those whose clients still wait.
  private void read(Key key, List<Addition> together) {
    List<Addition> wanted = together.stream().filter(Addition::isWanted).toList();
    if (wanted.isEmpty()) {
      next(key);
      return;
    }
    execute(
        new Operation.Get(key, Consistency.LINEARIZABLE),
        wanted,
        outcome -> {
          if (outcome instanceof Outcome.Found(Optional<Record> record)) {
            write(key, wanted, record);
          } else {
            fail(key, wanted, problemOf(outcome));
          }
        });
  }

  /// Executes an operation with the latest deadline of these additions.
  private void execute(Operation operation, List<Addition> together, Consumer<Outcome> then) {
    long latest = together.stream().mapToLong(each -> each.deadlineNanos).max().orElseThrow();
    long left = (latest - System.nanoTime()) / NANOS_PER_MILLI;
    node.apply(Request.of(operation).within(Math.max(1, left)))
        .subscribe()
        .with(then, failure -> fail(operation.key(), together, failure));
  }

  private void write(Key key, List<Addition> together, Optional<Record> before) {
    List<Addition> added = new ArrayList<>(together.size());
    List<Long> sums = new ArrayList<>(together.size());
    long number;
    try {
      number = before.flatMap(Record::value).map(Adder::number).orElse(0L);
    } catch (NumberFormatException _) {
      fail(key, together, notANumber(before));
      return;
    }
    for (Addition each : together) {
      try {
        long sum = Math.addExact(number, each.amount);
        if (each.begin()) {
          number = sum;
          added.add(each);
          sums.add(sum);
        }
      } catch (ArithmeticException _) {
        each.client.fail(notANumber(before));
      }
    }
    if (added.isEmpty()) {
      next(key);
      return;
    }
    Condition condition =
        before
            .<Condition>map(record -> new Condition.VersionIn(List.of(record.version())))
            .orElse(new Condition.Absent());
    byte[] text = Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    execute(
        new Operation.Put(key, new Value(text, TYPE), condition),
        added,
        outcome -> {
          switch (outcome) {
            case Outcome.Done(Version version, _, _) -> succeed(key, added, sums, version);
            case Outcome.Refused _ -> {
              added.forEach(Addition::goBack);
              read(key, added);
            }
            default -> fail(key, added, problemOf(outcome));
          }
        });
  }

  private void succeed(Key key, List<Addition> together, List<Long> sums, Version version) {
    for (int i = 0; i < together.size(); i++) {
      boolean isStored = sums.get(i).equals(sums.getLast());
      together
          .get(i)
          .client
          .complete(new Sum(sums.get(i), isStored ? Optional.of(version) : Optional.empty()));
    }
    next(key);
  }

  private void fail(Key key, List<Addition> together, Throwable failure) {
    together.forEach(each -> each.client.fail(failure));
    next(key);
  }

  private static long number(Value value) {
    if (value.bytes().length > LONGEST_NUMBER) {
      throw new NumberFormatException("it has too many characters");
    }
    return Long.parseLong(new String(value.bytes(), StandardCharsets.UTF_8).strip());
  }

  private static ProblemException notANumber(Optional<Record> before) {
    return new ProblemException(
        Problem.of(
                ProblemKind.PRECONDITION_FAILED,
                "The key's value is not a whole number, or the sum has more than 64 bits.")
            .current(before.map(Record::version)));
  }

  private static ProblemException problemOf(Outcome outcome) {
    return switch (outcome) {
      case Outcome.NotDone(var reason) -> OutcomeProblems.notDone(reason);
      case Outcome.Unknown(var reason) -> OutcomeProblems.unknown(reason);
      case Outcome.Found _,
          Outcome.Inspected _,
          Outcome.Done _,
          Outcome.Refused _,
          Outcome.Invalid _ ->
          throw new IllegalStateException("An addition ended as it cannot: " + outcome);
    };
  }
}
