package io.trefoil.api;

import io.netty.util.AsciiString;
import io.trefoil.api.access.AllowedSites;
import io.trefoil.api.access.Callers;
import io.trefoil.api.cluster.ClusterResource;
import io.trefoil.api.http.BrowserPolicy;
import io.trefoil.api.http.HttpDate;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.core.model.RestoreState;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.time.Instant;

/// The headers that every answer has, and those that end its connection.
final class AnswerHeaders {

  /// The node that carried out the operation.
  private static final AsciiString COORDINATOR = AsciiString.cached("Trefoil-Coordinator");

  /// The epoch of its cluster map.
  private static final AsciiString EPOCH = AsciiString.cached("Trefoil-Epoch");

  /// The id of the cluster whose clients should move to this node's cluster.
  private static final AsciiString REPLACES = AsciiString.cached("Trefoil-Replaces");

  private static final AsciiString DESCENT = AsciiString.cached("Trefoil-Descent");
  private static final AsciiString TIME = AsciiString.cached("Trefoil-Time");

  /// Browsers and proxies may keep an answer, but must ask before they use it.
  private static final AsciiString REVALIDATE = AsciiString.cached("no-cache");

  /// Has nginx pass each event on at once.
  private static final String UNBUFFERED = "X-Accel-Buffering";

  /// For how long a client may repeat a write. Only the root has it.
  private static final String IDEMPOTENCY_TIME = "Trefoil-Idempotency-Time";

  private final NodeFacade node;
  private final Duration idempotencyTime;
  private final AllowedSites sites;

  AnswerHeaders(NodeFacade node, Duration idempotencyTime, AllowedSites sites) {
    this.sites = sites;
    this.idempotencyTime = idempotencyTime;
    this.node = node;
  }

  /// Adds the headers to an answer whose own headers are complete. When the process is about to
  /// stop, the connection is closed, so that the client connects to another node.
  void add(RoutingContext http, RequestTarget target) {
    HttpServerResponse response = http.response();
    response.putHeader(HttpHeaders.DATE, HttpDate.now());
    addLength(http.request());
    BrowserPolicy.protect(response.headers(), Callers.find(http).isPresent());
    sites.addHeaders(http.request(), response.headers());
    boolean hasNoEnd = response.isChunked() && http.request().version() == HttpVersion.HTTP_1_0;
    if (isBodyMissing(http) || hasNoEnd) {
      closeAfter(http);
    }
    boolean isRoot = target.path().equals(RequestFilter.ROOT);
    if (!target.isUnder(RequestFilter.API_ROOT) && !isRoot) {
      return;
    }
    if (!isRoot && response.headers().contains(HttpHeaders.ALLOW)) {
      response.putHeader(HttpHeaders.ALLOW, ApiEndpoint.of(target).allow);
    }
    if (isRoot) {
      response.putHeader(IDEMPOTENCY_TIME, idempotencyTime.toMillis() + "ms");
    }
    boolean isView = target.path().equals(ClusterResource.ROOT) && response.getStatusCode() == 200;
    if (isView) {
      response.putHeader(TIME, Instant.ofEpochMilli(node.clusterMillis()).toString());
    }
    if (isRoot || isView || response.getStatusCode() == ProblemKind.WRONG_CLUSTER.status()) {
      addCluster(response);
    }
    response.putHeader(COORDINATOR, node.name());
    response.putHeader(EPOCH, Long.toString(node.epoch()));
    if (!response.headers().contains(HttpHeaders.CACHE_CONTROL)) {
      response.putHeader(HttpHeaders.CACHE_CONTROL, REVALIDATE);
    }
    if (node.draining() && response.streamId() < 0) {
      closeAfter(http);
    }
    String sent = response.headers().get(HttpHeaders.CONTENT_TYPE);
    if (sent != null && sent.startsWith(MediaType.SERVER_SENT_EVENTS)) {
      response.putHeader(UNBUFFERED, "no");
      // Some clients take text without a charset for Latin-1. A value keeps its stored media type.
      if (ApiEndpoint.of(target) != ApiEndpoint.KEYS) {
        response.putHeader(
            HttpHeaders.CONTENT_TYPE, MediaType.SERVER_SENT_EVENTS + "; charset=utf-8");
      }
    }
  }

  private void addCluster(HttpServerResponse response) {
    if (!node.clusterId().isEmpty()) {
      response.putHeader(RequestOptions.CLUSTER, node.clusterId());
      node.restoreState()
          .flatMap(RestoreState::replacesText)
          .ifPresent(id -> response.putHeader(REPLACES, id));
      node.restoreState()
          .filter(state -> !state.descent().isEmpty())
          .ifPresent(state -> response.putHeader(DESCENT, String.join(", ", state.descent())));
    }
  }

  /// The answer to a HEAD request has the length that a GET would have. The server library does not
  /// add it, and in HTTP/2 it does not know it.
  private static void addLength(HttpServerRequest request) {
    HttpServerResponse response = request.response();
    if (request.method() == HttpMethod.HEAD
        && response.ended()
        && response.bytesWritten() > 0
        && !response.headers().contains(HttpHeaders.CONTENT_LENGTH)) {
      response.putHeader(HttpHeaders.CONTENT_LENGTH, Long.toString(response.bytesWritten()));
    }
  }

  /// Whether the answer comes before a body that the client may never send: it waits for the answer
  /// first, or took too long. The next request on this connection would be taken for the body. In
  /// HTTP/2 every request has a stream of its own.
  private static boolean isBodyMissing(RoutingContext http) {
    boolean isWaiting = http.request().headers().contains(HttpHeaders.EXPECT);
    boolean isLate = http.response().getStatusCode() == ProblemKind.REQUEST_TIMEOUT.status();
    boolean isOwnStream = http.response().streamId() >= 0;
    return !isOwnStream && (isWaiting || isLate) && !http.request().isEnded();
  }

  /// Tells the client that the connection is closed after this answer. [RequestFilter] does it.
  private static void closeAfter(RoutingContext http) {
    http.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
  }
}
