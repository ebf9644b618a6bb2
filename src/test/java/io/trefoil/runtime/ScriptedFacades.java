package io.trefoil.runtime;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.runtime.view.KeysView;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Facades without a node, for tests of what calls them.
public final class ScriptedFacades {

  private ScriptedFacades() {}

  /// A facade that leaves groups of operations to a script.
  public static NodeFacade executing(
      Vertx vertx, Function<List<Request>, Uni<List<Outcome>>> script) {
    return new NodeFacade(vertx, new NodeStatus()) {
      @Override
      public Uni<List<Outcome>> executeAll(List<Request> requests, Source source) {
        return script.apply(requests);
      }
    };
  }

  /// A facade that leaves listings and each operation to scripts.
  public static NodeFacade listing(
      Vertx vertx, Function<Selection.ByKey, KeysView> pages, Function<Request, Outcome> script) {
    return new NodeFacade(vertx, new NodeStatus()) {
      @Override
      public Uni<KeysView> keys(
          KeyScope scope, Optional<Key> after, int most, long timeoutMillis, boolean isPartial) {
        return Uni.createFrom().item(pages.apply(new Selection.ByKey(scope, after, most)));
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
}
