package io.trefoil.service;

import io.smallrye.mutiny.Uni;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/// Work for clients that changes nothing, and is too long for an event loop. One thread does it, so
/// it takes one processor and the memory of one task. Clients take turns.
@Singleton
public class Computations {

  private final Vertx vertx;
  private final ClientMemory memory;
  private final Refusals tooLate = new Refusals("computations");
  private final Executor thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("trefoil-compute").daemon().factory());

  /// The tasks of each client, the next client first.
  private final SequencedMap<String, Queue<Runnable>> waiting = new LinkedHashMap<>();

  @Inject
  Computations(Vertx vertx, ClientMemory memory) {
    this.vertx = vertx;
    this.memory = memory;
  }

  /// Does work when its client gets a slot, and goes on at the caller's event loop. Subscribe at
  /// once.
  ///
  /// @param heldBytes the size of its input, which counts as an unread answer meanwhile
  /// @param timeout if the slot comes later, it fails with a [ProblemException]
  /// @throws ProblemException if there is no memory for the input
  public <T> Uni<T> run(String client, long heldBytes, Duration timeout, Supplier<T> work) {
    Context context = vertx.getOrCreateContext();
    Budget.Hold input = memory.answers().take(client, heldBytes);
    long since = System.nanoTime();
    return Uni.createFrom()
        .item(
            () -> {
              if (System.nanoTime() - since > timeout.toNanos()) {
                tooLate.count(client);
                throw ProblemException.overloaded(
                    "Too many long commands wait at this node. Nothing was done.");
              }
              return work.get();
            })
        .runSubscriptionOn(task -> add(client, task))
        .emitOn(task -> handOver(context, task))
        .onTermination()
        .invoke(input::close);
  }

  /// Waits until the event loop has the result. Results that piled up there would fill the heap.
  private static void handOver(Context context, Runnable task) {
    CompletableFuture.runAsync(task, step -> context.runOnContext(_ -> step.run())).join();
  }

  private synchronized void add(String client, Runnable task) {
    waiting.computeIfAbsent(client, _ -> new ArrayDeque<>()).add(task);
    thread.execute(() -> next().run());
  }

  private synchronized Runnable next() {
    var client = waiting.pollFirstEntry();
    if (client.getValue().size() > 1) {
      waiting.putLast(client.getKey(), client.getValue());
    }
    return client.getValue().remove();
  }
}
