package io.trefoil.api.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.KeyEncoding;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.http.SharedBody;
import io.trefoil.core.model.Key;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.view.ClusterView;
import io.trefoil.runtime.view.KeyView;
import io.trefoil.service.KeyService;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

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
  private final ObjectMapper json;

  /// The last ring and routes that were sent. They are large, seldom change, and are polled.
  private final Map<Class<?>, Map.Entry<Object, SharedBody>> lastViews = new ConcurrentHashMap<>();

  /// The cluster, as this node sees it.
  @Inject
  ClusterResource(NodeFacade node, KeyService service, ObjectMapper json) {
    this.json = json;
    this.service = service;
    this.node = node;
  }

  /// Describes the cluster.
  @GET
  public Uni<ClusterView> cluster() {
    return node.gatherReports().chain(node::cluster);
  }

  /// Returns the replicas and the health of each partition, as a [RingView].
  @GET
  @Path("ring")
  @Produces(MediaType.APPLICATION_JSON)
  public Uni<Response> ring(@Context RoutingContext http) {
    return node.ring().map(view -> bodyOf(view).response(http.request()));
  }

  /// Which node a client should ask for each key.
  @GET
  @Path("routes")
  @Produces(MediaType.APPLICATION_JSON)
  public Uni<Response> routes(@Context RoutingContext http) {
    return node.routes().map(view -> bodyOf(view).response(http.request()));
  }

  private SharedBody bodyOf(Object view) {
    var last = lastViews.get(view.getClass());
    if (last != null && last.getKey().equals(view)) {
      return last.getValue();
    }
    try {
      var body = new SharedBody(MediaType.APPLICATION_JSON, json.writeValueAsBytes(view));
      lastViews.put(view.getClass(), Map.entry(view, body));
      return body;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the partition of a key, and what each of its replicas stores.
  @GET
  @Path("keys{key: (/.*)?}")
  public Uni<KeyView> explain(@Context RoutingContext http) {
    RequestTarget target = RequestTarget.of(http);
    var parameters = QueryParameters.parse(target.query(), List.of(KeyEncoding.PARAMETER));
    Key key = KeyEncoding.parse(target, KEYS, parameters);
    return service.explain(Callers.of(http), key);
  }
}
