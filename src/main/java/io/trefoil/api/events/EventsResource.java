package io.trefoil.api.events;

import io.smallrye.mutiny.Multi;
import io.trefoil.api.access.Callers;
import io.trefoil.api.cluster.ClusterResource;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.service.Budget;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;

/// Sends the events of the cluster to readers, as server-sent events.
@Singleton
@Path(ClusterResource.ROOT)
public class EventsResource {

  /// How many readers may follow the events of this node.
  public static final int MAX_READERS = 200;

  private final NodeFacade node;
  private final Vertx vertx;

  private final Budget streams = Budget.ofCount("event-streams", MAX_READERS);

  /// The events that this node publishes.
  @Inject
  EventsResource(NodeFacade node, Vertx vertx) {

    this.node = node;
    this.vertx = vertx;
  }

  /// Sends all new events, until the reader disconnects or the process stops.
  @GET
  @Path("events")
  @Produces(MediaType.SERVER_SENT_EVENTS)
  public Multi<OutboundSseEvent> events(@Context Sse sse, @Context RoutingContext http) {
    Callers.count(http, streams);
    return new EventFeed(node.name(), sse)
        .open(vertx)
        .select()
        .first(_ -> Callers.of(http).isCurrent());
  }
}
