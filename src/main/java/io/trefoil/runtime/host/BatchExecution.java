package io.trefoil.runtime.host;

import io.opentelemetry.context.Context;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import java.util.List;
import java.util.function.Consumer;

/// Carries out independent operations at once. Those that reach the node in one turn of the event
/// loop share their messages to each voter, and the syncs there.
///
/// An operation that must know the key's old value gets it from every voter, and each may be large.
/// Only a few of these are open at once. The others wait, and have less time.
///
/// Used on the node's event loop.
final class BatchExecution {

  private static final int MOST_WITH_OLD_VALUE = 16;

  private final NodeHost host;
  private final List<Request> requests;
  private final Context parent;
  private final Consumer<Outcome[]> client;
  private final Outcome[] outcomes;
  private final long sinceNanos = System.nanoTime();
  private int begun;
  private int ended;
  private int openWithOldValue;
  private boolean isBeginning;

  /// @param parent the trace that the operations belong to
  /// @param client takes the outcomes, in the order of the requests
  BatchExecution(
      NodeHost host, List<Request> requests, Context parent, Consumer<Outcome[]> client) {
    this.host = host;
    this.requests = requests;
    this.parent = parent;
    this.client = client;
    this.outcomes = new Outcome[requests.size()];
  }

  /// Begins the operations, the first ones now.
  void begin() {
    isBeginning = true;
    while (begun < outcomes.length && openWithOldValue < MOST_WITH_OLD_VALUE) {
      begin(begun++);
    }
    isBeginning = false;
    if (ended == outcomes.length) {
      client.accept(outcomes);
    }
  }

  private void begin(int place) {
    Request request = requests.get(place);
    int oldValues = needsOldValue(request.operation()) ? 1 : 0;
    openWithOldValue += oldValues;
    Consumer<Outcome> end =
        outcome -> {
          outcomes[place] = outcome;
          ended++;
          openWithOldValue -= oldValues;
          if (!isBeginning && (begun < outcomes.length || ended == outcomes.length)) {
            begin();
          }
        };
    long left = request.timeoutMillis() - (System.nanoTime() - sinceNanos) / 1_000_000;
    if (left > 0) {
      host.execute(request.within(left), parent, end);
    } else {
      end.accept(new Outcome.NotDone(new Outcome.Reason.Late()));
    }
  }

  private static boolean needsOldValue(Operation operation) {
    return switch (operation) {
      case Operation.Put(_, _, Condition condition) -> !(condition instanceof Condition.Always);
      case Operation.Change _ -> true;
      case Operation.Get _, Operation.Inspect _ -> false;
    };
  }
}
