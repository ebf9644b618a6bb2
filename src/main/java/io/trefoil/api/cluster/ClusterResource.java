package io.trefoil.api.cluster;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.KeyEncoding;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.core.model.Key;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.service.KeyService;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import java.util.List;

/// The cluster as the answering node sees it: members, ring, and the replicas of a key.
@Singleton
@Path(ClusterResource.ROOT)
public class ClusterResource {

  /// The path of everything about the cluster.
  public static final String ROOT = "/v1/cluster";

  /// The path before a key whose replicas are shown.
  public static final String KEYS = ROOT + "/keys";

  /// The path of the stream of events.
  public static final String EVENTS = ROOT + "/events";

  private final NodeFacade node;
  private final KeyService service;

  /// The cluster, as this node sees it.
  @Inject
  ClusterResource(NodeFacade node, KeyService service) {
    this.service = service;
    this.node = node;
  }

  /// Describes the cluster.
  @GET
  public Uni<ClusterAnswer> cluster() {
    return node.cluster().map(ClusterAnswer::of);
  }

  /// Returns the voters of each partition.
  @GET
  @Path("ring")
  public Uni<RingAnswer> ring() {
    return node.ring().map(RingAnswer::of);
  }

  /// Returns the partition of a key, and what each of its replicas stores.
  @GET
  @Path("keys{key: (/.*)?}")
  public Uni<KeyAnswer> explain(@Context RoutingContext http) {
    RequestTarget target = RequestTarget.of(http.request().uri());
    var parameters = QueryParameters.parse(target.query(), List.of(KeyEncoding.PARAMETER));
    Key key = KeyEncoding.parse(target, KEYS, parameters);
    return service.explain(Callers.of(http), key).map(KeyAnswer::of);
  }
}
