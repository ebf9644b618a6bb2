package io.trefoil.runtime;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.RestoreState;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.operation.CountRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.core.operation.Source;
import io.trefoil.runtime.view.KeyView;
import io.trefoil.runtime.view.KeysView;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Facades without a node, for tests of what calls them.
public final class ScriptedFacades {

  private ScriptedFacades() {}

  /// A facade that leaves groups of operations to a script.
  public static NodeFacade executing(
      Vertx vertx, Function<List<Request>, Uni<List<Outcome>>> script) {
    return new NodeFacade(vertx, open()) {
      @Override
      public Uni<List<Outcome>> executeAll(List<Request> requests, Source source) {
        return script.apply(requests);
      }
    };
  }

  /// A facade that answers a call when the test runs the action that `calls` has got for it.
  /// Operations are not done, and a listing has an empty page after which more keys follow.
  public static NodeFacade waiting(Vertx vertx, Consumer<Runnable> calls) {
    Outcome notDone = new Outcome.NotDone(new Outcome.Reason.Overloaded());
    return new NodeFacade(vertx, open()) {
      @Override
      public Uni<Outcome> execute(Request request, Source source) {
        return later(notDone);
      }

      @Override
      public Uni<List<Outcome>> executeAll(List<Request> requests, Source source) {
        return later(Collections.nCopies(requests.size(), notDone));
      }

      @Override
      public Uni<KeysView> keys(
          KeyScope scope, Optional<Key> after, int most, long timeoutMillis, boolean isPartial) {
        return later(new KeysView(1, Optional.empty(), List.of(), Optional.of(new Key("k"))));
      }

      @Override
      public Uni<Outcome> snapshot(SnapshotRequest request) {
        return later(notDone);
      }

      @Override
      public Uni<KeyView> explain(Key key) {
        return later(null);
      }

      private <T> Uni<T> later(T answer) {
        return Uni.createFrom().emitter(call -> calls.accept(() -> call.complete(answer)));
      }
    };
  }

  /// A facade that leaves listings, counts and each operation to scripts.
  public static NodeFacade listing(
      Vertx vertx,
      Function<Selection.ByKey, KeysView> pages,
      Function<CountRequest, Outcome> counts,
      Function<Request, Outcome> script) {
    return new NodeFacade(vertx, open()) {
      @Override
      public Uni<KeysView> keys(
          KeyScope scope, Optional<Key> after, int most, long timeoutMillis, boolean isPartial) {
        return Uni.createFrom().item(pages.apply(new Selection.ByKey(scope, after, most)));
      }

      @Override
      public Uni<Outcome> count(CountRequest request) {
        return Uni.createFrom().item(counts.apply(request));
      }

      @Override
      public Uni<Outcome> execute(Request request, Source source) {
        return Uni.createFrom().item(script.apply(request));
      }

      @Override
      public Uni<List<Outcome>> executeAll(List<Request> requests, Source source) {
        return Uni.createFrom().item(requests.stream().map(script).toList());
      }
    };
  }

  private static NodeStatus open() {
    var status = new NodeStatus();
    status.setCluster("0000000000000001", RestoreState.NONE);
    return status;
  }
}
