package io.trefoil.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Sends a list of operations as one transaction, which may be fenced by a lock. */
final class Transactions {
  private Transactions() {}

  /** The timeout is that of {@code store}, whatever the options say. */
  static <T> List<Outcome<T>> run(
      Trefoil store, List<Operation<? extends T>> operations, WriteOptions options) {
    operations.forEach(Operation::requireFitForTransaction);
    if (operations.isEmpty() && options.fence.isEmpty()) {
      return List.of();
    }
    Answer.Done answer =
        options.fence.isPresent()
            ? sendFenced(store, operations, options.fence.get())
            : send(store, operations, Optional.ofNullable(options.fields.get("idempotencyKey")));
    return IntStream.range(0, operations.size())
        .mapToObj(i -> Transactions.<T>outcome(operations.get(i), answer, i))
        .toList();
  }

  /** Runs one operation in a transaction. If it is refused, the outcome has its own problem. */
  static <T> Outcome<T> runAlone(Trefoil store, Operation<T> operation) {
    Operation<T> plain = operation.with(operation.options.unfenced());
    try {
      return Transactions.<T>run(store, List.of(plain), operation.options).get(0);
    } catch (RefusedException e) {
      List<FailedOperation> failed = e.failedOperations();
      return Outcome.Failed.of(failed.isEmpty() ? e.problem() : failed.get(0).problem());
    } catch (TrefoilException e) {
      return Outcome.Failed.of(e.problem());
    }
  }

  /**
   * Appends a check that the lock's key has this holder's value.
   *
   * <p>A node of an earlier release compares only the version, which each renewal changes. So if
   * the key still has the holder's value, a new transaction is sent with the current version. Only
   * a refusal leads to that. After an unknown outcome, a new transaction could do the writes a
   * second time, so the caller gets the exception.
   */
  private static Answer.Done sendFenced(
      Trefoil store, List<? extends Operation<?>> operations, HeldLock lock) {
    if (operations.stream().anyMatch(each -> !each.isRead() && each.key().equals(lock.key()))) {
      throw new IllegalArgumentException("a fenced write cannot change the key of its own lock");
    }
    Deadline deadline = Deadline.of(store.transport());
    long begun = System.nanoTime();
    String version = lock.lastVersion();
    for (int attempts = 1; ; attempts++) {
      List<Operation<?>> fenced = new ArrayList<>(operations);
      fenced.add(lock.check(version));
      try {
        return send(store.until(deadline), fenced, Optional.empty());
      } catch (RefusedException e) {
        if (e.failedOperations().stream().noneMatch(each -> each.index() == operations.size())) {
          throw e;
        }
      }
      version = lock.readVersion(store.until(deadline));
      if (!deadline.allowsRetry(begun, attempts)) {
        throw store.notDone(
            "contended", "the lock was renewed during each attempt; upgrade the nodes");
      }
    }
  }

  private static Answer.Done send(
      Trefoil store, List<? extends Operation<?>> operations, Optional<String> idempotencyKey) {
    return store.send(
        HttpCall.transaction(operations.stream().map(Operation::json).toList(), idempotencyKey));
  }

  private static <T> Outcome<T> outcome(
      Operation<? extends T> operation, Answer.Done answer, int index) {
    JsonNode outcome = answer.json().path("outcomes").required(index);
    return outcome.has("type")
        ? new Outcome.Refused<>(Problems.ofRefusedOperation(answer.endpoint(), outcome))
        : new Outcome.Done<>(operation.resultOf(outcome), answer);
  }
}
