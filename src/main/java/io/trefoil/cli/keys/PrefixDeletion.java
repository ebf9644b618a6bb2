package io.trefoil.cli.keys;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.trefoil.cli.client.BulkJob;
import io.trefoil.cli.client.Failures;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.Progress;
import io.trefoil.client.ListedKey;
import io.trefoil.client.Lock;
import io.trefoil.client.Operation;
import io.trefoil.client.OutcomeKind;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilException;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.KeyResult;
import io.trefoil.client.http.Throttle;
import io.trefoil.client.http.Transport;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Deletes the keys with a prefix, and tells how many, also if it fails halfway. Held locks stay:
/// without its key, a lock would get a second holder while the first still works.
final class PrefixDeletion {

  private static final int MAX_REQUESTS = 8;

  private final Trefoil store;
  private final Console console;
  private final boolean isJson;
  private final Throttle throttle = new Throttle(MAX_REQUESTS, Transport.MAX_OPERATIONS);
  private final AtomicLong count = new AtomicLong();

  /// Why keys were not deleted. Unknown outcomes come first, because they decide the exit code.
  private final Deque<RequestProblem> problems = new ConcurrentLinkedDeque<>();

  private long locksKept;

  PrefixDeletion(Trefoil store, Console console, boolean isJson) {
    this.store = store;
    this.console = console;
    this.isJson = isJson;
  }

  /// Says how many keys would go, and asks, unless there are none.
  ///
  /// @throws CommandFailedException if they cannot be counted, or the answer is not yes
  void confirm(String prefix) {
    long doomed;
    try {
      doomed = store.count(prefix) - heldLocks(prefix);
    } catch (TrefoilException e) {
      throw Failures.of(e.problem());
    }
    String which = prefix.isEmpty() ? "of the whole store" : "under '" + OneLine.of(prefix) + "'";
    if (doomed > 0 && !console.confirms("Delete " + keys(doomed) + " " + which + "?")) {
      throw new CommandFailedException(ExitCode.REFUSED, "nothing was deleted");
    }
  }

  private long heldLocks(String prefix) {
    String common = Lock.PREFIX.startsWith(prefix) ? Lock.PREFIX : prefix;
    return common.startsWith(Lock.PREFIX)
        ? store.list(common).filter(ListedKey::isLock).count()
        : 0;
  }

  /// Deletes the keys, or in a dry run only shows them.
  ///
  /// @throws CommandFailedException if the keys cannot be listed, or one cannot be deleted
  void run(String prefix, boolean isDry) throws InterruptedException {
    try {
      if (!isDry) {
        store
            .unwrap(Transport.class)
            .send(HttpCall.announcement("delete", prefix))
            .orElseThrow(TrefoilException::of);
      }
      Stream<String> keys = store.list(prefix).mapMulti(this::unlessLock);
      if (isDry) {
        keys.forEach(this::show);
      } else {
        deleteAll(keys.iterator());
      }
    } catch (TrefoilException e) {
      problems.add(e.problem());
    }
    if (!problems.isEmpty()) {
      CommandFailedException cause = Failures.of(problems.getFirst());
      throw isDry
          ? cause
          : new CommandFailedException(
              cause.exitCode(),
              "stopped after deleting " + keys(count.get()) + ": " + cause.getMessage(),
              cause.json().put("count", count.get()));
    }
    if (locksKept > 0) {
      console.message(
          "kept %s of held locks; 'trefoil delete KEY' breaks a lock".formatted(keys(locksKept)));
    }
    if (isJson) {
      console.json(
          JsonNodeFactory.instance
              .objectNode()
              .put("prefix", prefix)
              .put("count", count.get())
              .put("locksKept", locksKept)
              .put("dryRun", isDry));
    } else {
      console.print((isDry ? "would delete " : "deleted ") + keys(count.get()));
    }
  }

  private void unlessLock(ListedKey listed, Consumer<String> doomed) {
    if (listed.isLock()) {
      locksKept++;
    } else {
      doomed.accept(listed.key());
    }
  }

  private void show(String key) {
    count.incrementAndGet();
    if (!isJson) {
      console.out().println(OneLine.of(key));
    }
  }

  private void deleteAll(Iterator<String> keys) throws InterruptedException {
    try (Progress progress = Progress.of(console, "Deleting", -1)) {
      progress.note(() -> Failures.note(throttle, problems.size()) + keys(count.get()) + " gone");
      BulkJob<String> batches = new BulkJob<>(throttle, batch -> delete(batch, progress));
      try {
        while (!batches.hasFailed() && keys.hasNext()) {
          String key = keys.next();
          batches.add(key, store.unwrap(Transport.class).proposerOf(key), 0);
        }
      } finally {
        batches.finish();
      }
    }
  }

  /// A key that is gone already is no failure.
  ///
  /// @throws TrefoilException if any key so far could not be deleted, which stops the job
  private void delete(List<String> keys, Progress progress) {
    var operations =
        keys.stream().map(key -> Transport.named(Operation.delete(key).json())).toList();
    for (KeyResult result : store.unwrap(Transport.class).batch(operations, false, throttle)) {
      switch (result) {
        case KeyResult.Done _ -> count.incrementAndGet();
        case KeyResult.Failed(var problem, _) when problem.name().equals("not-found") -> {}
        case KeyResult.Failed(var problem, _) when problem.outcome() == OutcomeKind.UNKNOWN ->
            problems.addFirst(problem);
        case KeyResult.Failed(var problem, _) -> problems.add(problem);
      }
    }
    progress.step(keys.size());
    if (!problems.isEmpty()) {
      throw TrefoilException.of(problems.getFirst());
    }
  }

  private static String keys(long count) {
    return count == 1 ? "1 key" : count + " keys";
  }
}
