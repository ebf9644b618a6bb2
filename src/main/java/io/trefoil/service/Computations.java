package io.trefoil.service;

import io.smallrye.mutiny.Uni;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/// Runs work for clients that has no side effects and takes too long for an event loop, such as
/// reading a large collection. Tasks run in the order of their arrival on one Vert.x worker thread,
/// so together they use at most one processor and the memory of one task.
@Singleton
public class Computations {

  private final Vertx vertx;
  private final ClientMemory memory;
  private final Refusals tooLate = new Refusals("computations");
  private final WorkerExecutor worker;

  @Inject
  Computations(Vertx vertx, ClientMemory memory) {
    this.vertx = vertx;
    this.memory = memory;
    this.worker = vertx.createSharedWorkerExecutor("trefoil-compute", 1);
  }

  /// Runs `work` on the worker, and emits its result on the caller's event loop. The caller must
  /// subscribe at once, because memory is reserved from this call until the result is emitted.
  ///
  /// @param heldBytes the size of the work's input, which counts as an answer to `client`
  /// @param timeout if the work cannot start within this time, it is skipped, and the result fails
  ///   with a [ProblemException]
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
        .runSubscriptionOn(task -> worker.executeBlocking(Executors.callable(task), false))
        .emitOn(task -> handOver(context, task))
        .onTermination()
        .invoke(input::close);
  }

  /// Blocks the worker until the event loop has taken the result. A result can have megabytes that
  /// no budget counts yet, so results that piled up at a busy event loop would fill the heap.
  private static void handOver(Context context, Runnable task) {
    CompletableFuture.runAsync(task, step -> context.runOnContext(_ -> step.run())).join();
  }
}
