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
import io.trefoil.runtime.view.TrafficView;
import io.trefoil.runtime.view.Viewer;
import io.trefoil.service.Authenticator;
import io.trefoil.service.Caller;
import io.trefoil.service.problem.ProblemException;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import java.util.List;

/// The recent past of the whole cluster. Every reader may see it, but only with the names that its
/// [Viewer] may know.
@Singleton
@Path(ClusterResource.ROOT)
public class HistoryResource {

  private static final String AFTER = "after";

  private final NodeFacade node;
  private final Authenticator tokens;

  @Inject
  HistoryResource(NodeFacade node, Authenticator tokens) {
    this.node = node;
    this.tokens = tokens;
  }

  /// Returns rates and latencies of the last five minutes.
  @GET
  @Path("stats")
  public Uni<StatsView> stats() {
    return node.stats();
  }

  /// Returns the busiest keys and clients, and the latest slow and refused requests.
  @GET
  @Path("traffic")
  public Uni<TrafficView> traffic(@Context RoutingContext http) {
    return node.traffic().map(view -> view.seenBy(viewerOf(http)));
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
    return node.timeline(Long.parseLong(after)).map(view -> view.seenBy(viewerOf(http)));
  }

  /// Only operators see other clients. Without tokens, everybody does: clients are only addresses
  /// then, and nobody could log in to the console as an operator.
  private Viewer viewerOf(RoutingContext http) {
    Caller caller = Callers.of(http);
    return new Viewer(
        key -> caller.may(Need.of(Role.READER, key)),
        !tokens.isNeeded() || caller.may(Need.of(Role.OPERATOR)));
  }
}
