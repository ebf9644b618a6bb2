package io.trefoil.api.cluster;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.runtime.view.StatsView;
import io.trefoil.runtime.view.TimelineView;
import io.trefoil.service.problem.ProblemException;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import java.util.List;

/// The recent past of the whole cluster. It names no key, so every reader may see it.
@Singleton
@Path(ClusterResource.ROOT)
public class HistoryResource {

  private static final String AFTER = "after";

  private final NodeFacade node;

  @Inject
  HistoryResource(NodeFacade node) {
    this.node = node;
  }

  /// Returns rates and latencies of the last five minutes.
  @GET
  @Path("stats")
  public Uni<StatsView> stats() {
    return node.stats();
  }

  /// Returns the latest events and admin commands.
  @GET
  @Path("timeline")
  public Uni<TimelineView> timeline(@Context RoutingContext http) {
    String query = RequestTarget.of(http).query();
    String after = QueryParameters.parse(query, List.of(AFTER)).word(AFTER).orElse("0");
    if (!after.matches("[0-9]{1,18}")) {
      throw ProblemException.badRequest(
          "The query parameter after must be the number 'last' of an earlier answer.");
    }
    boolean isOperator = Callers.of(http).may(Need.of(Role.OPERATOR));
    return node.timeline(Long.parseLong(after))
        .map(view -> isOperator ? view : view.withoutClients());
  }
}
