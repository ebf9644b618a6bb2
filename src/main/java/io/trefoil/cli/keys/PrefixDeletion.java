package io.trefoil.cli.keys;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.trefoil.cli.client.Failures;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.OneLine;
import io.trefoil.client.ListedKey;
import io.trefoil.client.Operation;
import io.trefoil.client.Outcome;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilException;
import io.trefoil.client.Written;
import io.trefoil.client.http.RequestProblem;
import io.trefoil.client.http.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/// Deletes the keys with a prefix, and tells how many, also if it fails halfway. Held locks stay:
/// without its key, a lock would get a second holder while the first still works.
final class PrefixDeletion {

  private final Trefoil store;
  private final Console console;
  private final boolean isJson;
  private long count;
  private long locksKept;

  PrefixDeletion(Trefoil store, Console console, boolean isJson) {
    this.store = store;
    this.console = console;
    this.isJson = isJson;
  }

  /// Deletes the keys, or in a dry run only shows them.
  ///
  /// @throws CommandFailedException if the keys cannot be listed, or one cannot be deleted
  void run(String prefix, boolean isDry) {
    try {
      store
          .list(prefix)
          .<String>mapMulti(this::unlessLock)
          .gather(Gatherers.windowFixed(Transport.MAX_OPERATIONS))
          .forEach(isDry ? this::show : this::delete);
    } catch (TrefoilException e) {
      CommandFailedException cause = Failures.of(e.problem());
      throw isDry
          ? cause
          : new CommandFailedException(
              cause.exitCode(),
              "stopped after deleting " + keys(count) + ": " + cause.getMessage(),
              cause.json().put("count", count));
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
              .put("count", count)
              .put("locksKept", locksKept)
              .put("dryRun", isDry));
    } else {
      console.print((isDry ? "would delete " : "deleted ") + keys(count));
    }
  }

  private void unlessLock(ListedKey listed, Consumer<String> doomed) {
    if (listed.isLock()) {
      locksKept++;
    } else {
      doomed.accept(listed.key());
    }
  }

  private void show(List<String> keys) {
    count += keys.size();
    if (!isJson) {
      keys.stream().map(OneLine::of).forEach(console.out()::println);
    }
  }

  /// A key that is gone already is no failure. Of the others, one with an unknown outcome is told.
  private void delete(List<String> keys) {
    List<RequestProblem> problems = new ArrayList<>();
    for (Outcome<Written> outcome : store.batch(keys.stream().map(Operation::delete).toList())) {
      switch (outcome) {
        case Outcome.Done<Written> _ -> count++;
        case Outcome.Unknown<Written> unknown -> problems.addFirst(unknown.problem());
        case Outcome.Failed<Written> failed -> problems.add(failed.problem());
      }
    }
    problems.removeIf(problem -> problem.name().equals("not-found"));
    if (!problems.isEmpty()) {
      throw TrefoilException.of(problems.getFirst());
    }
  }

  private static String keys(long count) {
    return count == 1 ? "1 key" : count + " keys";
  }
}
