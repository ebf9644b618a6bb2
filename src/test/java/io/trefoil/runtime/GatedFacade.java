package io.trefoil.runtime;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;

/// A fake node that answers in a later iteration of the event loop, as a real one does. A test can
/// hold up the key `slow`.
public final class GatedFacade extends FakeFacade {

  /// Ends when an operation on that key has arrived.
  public final CompletableFuture<Void> reached = new CompletableFuture<>();

  /// Operations on that key wait until the test ends this.
  public final CompletableFuture<Void> gate = new CompletableFuture<>();

  /// Where the last operation on that key came from; null before the first.
  public volatile Source slowSource;

  /// Whether pipelines may form groups.
  public volatile boolean survivesFailure;

  /// Whether the node has found a blocked path.
  public volatile boolean isPathBlocked;

  /// Whether a transaction that writes is applied, and ends as unknown after the next put.
  public volatile boolean hidesOutcomes;

  private volatile CompletableFuture<Void> nextPut = new CompletableFuture<>();

  /// A node without keys.
  public GatedFacade(Vertx vertx) {
    super(vertx, new NodeStatus());
  }

  @Override
  public Uni<Outcome> execute(Request request, Source source) {
    var loop = Vertx.currentContext();
    Uni<Void> ready = Uni.createFrom().voidItem();
    if (request.operation().key().text().equals("slow")) {
      slowSource = source;
      reached.complete(null);
      ready = Uni.createFrom().completionStage(gate);
    }
    if (request.operation() instanceof Operation.Put) {
      nextPut.complete(null);
    }
    if (hidesOutcomes && request.operation() instanceof Operation.Transaction t && t.mayWrite()) {
      nextPut = new CompletableFuture<>();
      return super.execute(request, source)
          .replaceWith(Uni.createFrom().completionStage(nextPut))
          .emitOn(task -> loop.runOnContext(_ -> task.run()))
          .replaceWith(new Outcome.Unknown(new Outcome.Reason.TimedOut()));
    }
    return ready
        .emitOn(task -> loop.runOnContext(_ -> task.run()))
        .chain(() -> super.execute(request, source));
  }

  @Override
  public boolean survivesFailure() {
    return survivesFailure;
  }

  @Override
  public boolean isPathBlocked() {
    return isPathBlocked;
  }
}
