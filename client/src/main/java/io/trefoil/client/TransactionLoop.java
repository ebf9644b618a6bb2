package io.trefoil.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@link Trefoil#transaction(Function)}, with optimistic concurrency control: run the
 * function, then send its writes together with a check of each read, and start again if a check
 * fails. All checks hold at one instant, so the function might as well have run at that instant.
 *
 * <p>The first attempt does not wait, because its keys are not known yet. But it commits only if it
 * is this thread's turn at the keys that it writes ({@link KeyQueues}). A retry first waits for its
 * turn at those keys, and at the keys whose checks failed. So a slow function is not overtaken
 * again and again by the client's faster ones.
 */
final class TransactionLoop {
  private final Trefoil store;
  private final WriteOptions options;
  private final Deadline deadline;
  private final KeyQueues.Turn turn;

  /** The {@link System#nanoTime} at which the last wait in a queue ended. */
  private long begun = System.nanoTime();

  /** The number of failed attempts since {@link #begun}. */
  private int attempts;

  private long attemptBegun;

  TransactionLoop(Trefoil store, WriteOptions options) {
    this.store = store;
    this.options = options;
    this.deadline = Deadline.of(store.transport());
    this.turn = store.queues.turn(store, deadline);
  }

  <T extends @Nullable Object> T run(Function<Transaction, T> function) {
    try (turn) {
      while (true) {
        attemptBegun = System.nanoTime();
        var transaction = new Transaction(store, deadline);
        T result;
        try {
          result = transaction.run(function);
        } catch (NotDoneException failedRead) {
          throw failedRead;
        } catch (Throwable thrown) {
          // The function may have seen half of another transaction. Its exception counts only if
          // its reads were consistent.
          if (commit(transaction, false)) {
            throw thrown;
          }
          continue;
        }
        if (commit(transaction, true)) {
          return result;
        }
      }
    }
  }

  /** Checks the reads and does the writes. Returns false if the function must run again. */
  private boolean commit(Transaction transaction, boolean withWrites) {
    List<Operation<?>> operations = transaction.operations(withWrites);
    List<String> writes = withWrites ? List.copyOf(transaction.writtenKeys()) : List.of();
    if (operations.size() <= 1 && writes.isEmpty() && options.fence.isEmpty()) {
      return true; // One read is consistent by itself.
    }
    if (!takeTurn(writes)) {
      return false;
    }
    try {
      List<Outcome<Object>> outcomes = Transactions.run(store.until(deadline), operations, options);
      pace(transaction, operations, outcomes);
      return true;
    } catch (RefusedException e) {
      List<String> changed =
          e.failedOperations().stream()
              .map(FailedOperation::key)
              .filter(key -> transaction.versionRead(key).isPresent())
              .toList();
      if (changed.isEmpty()) {
        throw e;
      }
      if (!deadline.allowsRetry(begun, ++attempts)) {
        throw store.notDone(
            "contended",
            "others kept changing the keys that the transaction read, such as " + changed.get(0));
      }
      if (takeTurn(changed) && attempts > 1) {
        turn.backOff(System.nanoTime() - attemptBegun);
      }
      return false;
    } catch (NotDoneException e) {
      throw e.problem().name().equals("bad-request") ? withCount(e.problem(), operations) : e;
    }
  }

  /** The node speaks of a list of operations, which the caller has never seen. */
  private static NotDoneException withCount(RequestProblem problem, List<?> operations) {
    String count =
        " The function used %d keys, and each key that it reads or writes is one operation."
            .formatted(operations.size());
    return new NotDoneException(
        new RequestProblem(
            problem.name(),
            problem.status(),
            problem.outcome(),
            problem.detail() + count,
            problem.retryAfter(),
            problem.endpoint(),
            problem.document()));
  }

  /** Returns false if it had to wait, after which earlier reads are probably stale. */
  private boolean takeTurn(List<String> keys) {
    if (turn.tryAdd(keys)) {
      return true;
    }
    turn.add(keys);
    begun = System.nanoTime();
    attempts = 0;
    return false;
  }

  /** Tells the pace of each written key its old and its new version. */
  private void pace(
      Transaction transaction, List<Operation<?>> operations, List<Outcome<Object>> outcomes) {
    Map<String, String> versions = new HashMap<>();
    for (int i = 0; i < operations.size(); i++) {
      if (!operations.get(i).isRead() && outcomes.get(i) instanceof Outcome.Done<Object> done) {
        String version = done.answer().json().path("outcomes").path(i).path("version").asText();
        versions.put(operations.get(i).key(), operations.get(i).isDelete() ? "" : version);
      }
    }
    versions.forEach(
        (key, version) -> {
          UpdatePace pace = store.queues.pace(key);
          transaction.versionRead(key).ifPresent(pace::found);
          pace.won(version, begun, System.nanoTime());
        });
  }
}
