package io.trefoil.runtime;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Function;

/// Facades without a node, for tests of what calls them.
public final class ScriptedFacades {

  private ScriptedFacades() {}

  /// A facade that leaves groups of operations to a script.
  public static NodeFacade executing(
      Vertx vertx, Function<List<Request>, Uni<List<Outcome>>> script) {
    return new NodeFacade(vertx, null) {
      @Override
      public Uni<List<Outcome>> executeAll(List<Request> requests) {
        return script.apply(requests);
      }
    };
  }
}
