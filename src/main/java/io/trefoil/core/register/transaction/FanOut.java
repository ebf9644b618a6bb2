package io.trefoil.core.register.transaction;

import io.trefoil.core.model.Check;
import io.trefoil.core.register.coordinator.Coordinator;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.util.Collection;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Runs a task for each of many keys, [Coordinator#KEYS_AT_ONCE] at a time.
final class FanOut<T> {
  /// The work for one item. It calls `done` once, but not during this call.
  @FunctionalInterface
  interface Task<T> {
    void begin(T item, Consumer<RegisterTurn> done, RegisterTurn turn);
  }

  private final Iterator<T> items;
  private final BooleanSupplier isWanted;
  private final Task<T> task;
  private final Consumer<RegisterTurn> ended;
  private int running;
  private Optional<FetchBudget> budget = Optional.empty();

  /// @param isWanted once this is false, no further task begins
  /// @param ended runs when all tasks that have begun are done
  FanOut(
      Collection<T> items, BooleanSupplier isWanted, Task<T> task, Consumer<RegisterTurn> ended) {
    this.items = items.iterator();
    this.isWanted = isWanted;
    this.task = task;
    this.ended = ended;
  }

  /// Makes each task beyond the first wait for room for the value that it fetches, or for the end
  /// of another task.
  FanOut<T> within(FetchBudget memory) {
    budget = Optional.of(memory);
    return this;
  }

  void run(RegisterTurn turn) {
    while (running < Coordinator.KEYS_AT_ONCE
        && items.hasNext()
        && isWanted.getAsBoolean()
        && (running == 0 || budget.map(FetchBudget::reserve).orElse(true))) {
      int begun = ++running;
      task.begin(items.next(), this::done, turn);
      Check.that(running == begun, "a task does not end while it begins");
    }
    if (running == 0) {
      ended.accept(turn);
    }
  }

  private void done(RegisterTurn turn) {
    Check.that(running > 0, "each task ends once");
    if (--running > 0) {
      budget.ifPresent(FetchBudget::unreserve);
    }
    run(turn);
  }
}
