package io.trefoil.api;

import io.quarkus.vertx.http.runtime.VertxHttpConfig;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.trefoil.api.access.AllowedSites;
import io.trefoil.api.access.Callers;
import io.trefoil.api.cluster.ClusterResource;
import io.trefoil.api.http.AllowedHosts;
import io.trefoil.api.http.BrowserPolicy;
import io.trefoil.api.http.HttpDate;
import io.trefoil.api.http.KeyEncoding;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.RequestCheck;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.kv.KeyValueRoute;
import io.trefoil.api.memory.UnreadAnswers;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.Authenticator;
import io.trefoil.service.Caller;
import io.trefoil.service.ClientMemory;
import io.trefoil.service.ClientNetwork;
import io.trefoil.service.ScrapeLimit;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.VertxException;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.WeakHashMap;

/// Handles every request before it is routed, and refuses what is malformed or comes from another
/// site.
///
/// The router normalises the path, and fails without an explanation if it cannot. So the raw path
/// is checked here first.
@Singleton
public class RequestFilter {

  /// The path of the [RootPage].
  static final String ROOT = "/";

  /// The path before everything about keys and the cluster.
  static final String API_ROOT = "/v1";

  private static final List<String> ROOTS_OF_KEYS =
      List.of(KeyValueRoute.ROOT, ClusterResource.KEYS);

  /// Before the framework's own handlers, which lie between -1 and -10,000.
  private static final int PRIORITY = 10_000;

  private final NodeFacade node;
  private final AnswerHeaders headers;
  private final boolean isCorsEnabled;

  private final AllowedSites sites;

  private final RootPage rootPage;
  private final UnreadAnswers unreadAnswers;
  private final Authenticator tokens;
  private final AllowedHosts hosts;
  private final ScrapeLimit scrapes;
  private final OptionalInt healthPort;

  /// Connections on which a malformed request came.
  private final Set<HttpConnection> closing =
      Collections.newSetFromMap(Collections.synchronizedMap(new WeakHashMap<>()));

  /// A filter for the API of a node.
  ///
  /// @param config says whether Quarkus itself checks the origin of requests
  @Inject
  RequestFilter(
      NodeFacade node,
      VertxHttpConfig config,
      UnreadAnswers unreadAnswers,
      Authenticator tokens,
      ScrapeLimit scrapes,
      TrefoilSettings settings) {
    this.node = node;
    this.scrapes = scrapes;
    this.healthPort = settings.healthPort();
    this.tokens = tokens;
    this.unreadAnswers = unreadAnswers;
    this.sites = new AllowedSites(config.cors());
    this.hosts = new AllowedHosts(settings.security(), sites::include);
    this.headers = new AnswerHeaders(node, settings.idempotencyTime(), sites);
    this.rootPage = new RootPage(node);
    this.isCorsEnabled = config.cors().enabled();
  }

  void register(@Observes Filters filters) {
    filters.register(this::filter, PRIORITY);
  }

  void registerFirst(@Observes Router router) {
    router
        .route()
        .order(Integer.MIN_VALUE)
        .handler(
            http -> {
              if (!HeadAnswer.route(http, router)) {
                http.next();
              }
            })
        .failureHandler(this::answerMalformed);
  }

  /// Explains what the router refuses before any filter runs: a request without a Host, or one for
  /// something that is not a path, such as `CONNECT host:443`. Also sends what [AccessPolicy]
  /// refused.
  private void answerMalformed(RoutingContext http) {
    String target = http.request().uri();
    if (http.failure() instanceof ProblemException refusal) {
      ProblemAnswers.refuse(http.response(), refusal.problem());
    } else if (http.statusCode() == 400 && http.failure() instanceof VertxException refusal) {
      String host = http.request().getHeader(HttpHeaders.HOST);
      String what =
          host == null
              ? refusal.getMessage()
              : "The header Host is '%s'; it must be a host name or an address, and may have a port"
                  .formatted(host);
      answerAndClose(http, Problem.of(ProblemKind.BAD_REQUEST, what + "."));
    } else if (http.failure() == null && !http.request().path().startsWith(ROOT)) {
      answerAndClose(
          http, Problem.of(ProblemKind.NO_SUCH_PATH, "'%s' is not a path.".formatted(target)));
    } else {
      http.next();
    }
  }

  private void filter(RoutingContext http) {
    if (closing.contains(http.request().connection())) {
      return;
    }
    unreadAnswers.received(http.request());
    http.addBodyEndHandler(
        _ -> unreadAnswers.written(http.request(), Callers.find(http).map(Caller::client)));
    RequestTarget target = RequestTarget.of(http);
    // It runs after all other handlers of headers, because it is registered first.
    http.addHeadersEndHandler(_ -> headers.add(http, target));
    // While an answer ends it is too late to ask for this.
    http.addEndHandler(_ -> afterAnswer(http));
    try {
      RequestCheck.checkFraming(http.request());
    } catch (ProblemException refusal) {
      answerAndClose(http, refusal.problem());
      return;
    }
    if (sites.isPreflight(http.request())) {
      // If it were refused, the page would not learn what is wrong with its request.
      unreadAnswers.await(http.request(), http::next);
      return;
    }
    try {
      checkCluster(http.request().getHeader(RequestOptions.CLUSTER));
      checkTarget(target, http.request().uri());
      if (!tokens.isNeeded()) {
        hosts.check(http.request());
      }
      if (!sites.sent(http.request())) {
        RequestCheck.checkOrigin(http.request(), isCorsEnabled);
      }
    } catch (ProblemException refusal) {
      ProblemAnswers.refuse(http.response(), refusal.problem());
      return;
    }
    if (target.path().equals(ROOT)) {
      rootPage.answer(http.request());
    } else {
      unreadAnswers.await(http.request(), () -> route(http));
    }
  }

  /// @param wanted null if the client names no cluster
  private void checkCluster(String wanted) {
    if (wanted != null && !wanted.equals(node.clusterId())) {
      throw new ProblemException(
          Problem.of(
              ProblemKind.WRONG_CLUSTER,
              "This node is not in the cluster that the header Trefoil-Cluster names. Nothing was done."));
    }
  }

  private void route(RoutingContext http) {
    try {
      if (ApiEndpoint.isFile(http.normalizedPath())) {
        unreadAnswers.admitFile(http);
      } else {
        BrowserPolicy.checkDestination(http.request());
      }
    } catch (ProblemException refusal) {
      ProblemAnswers.refuse(http.response(), refusal.problem());
      return;
    }
    if (!ApiEndpoint.isMetrics(http.normalizedPath())) {
      http.next();
    } else if (healthPort.isPresent()
        && healthPort.getAsInt() != http.request().connection().localAddress().port()) {
      ProblemAnswers.refuse(
          http.response(),
          Problem.of(
              ProblemKind.NO_SUCH_PATH,
              "Metrics are served only at port %d (trefoil.health-port)."
                  .formatted(healthPort.getAsInt())));
    } else {
      scrapes
          .admit(ClientNetwork.of(http.request().remoteAddress()))
          .subscribe()
          .with(_ -> http.next(), http::fail);
    }
  }

  /// Requests that the client has already sent after this one are ignored.
  private void answerAndClose(RoutingContext http, Problem problem) {
    HttpConnection connection = http.request().connection();
    closing.add(connection);
    BrowserPolicy.protect(http.response().headers(), false);
    http.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
    http.response().putHeader(HttpHeaders.DATE, HttpDate.now());
    http.addEndHandler(_ -> connection.close());
    ProblemAnswers.refuse(http.response(), problem);
  }

  /// Closes the connection if the answer told the client so. If it came before the end of the body,
  /// the client has some time to send the rest, which is read and ignored. In HTTP/2 the connection
  /// also has other requests, and stays open.
  private static void afterAnswer(RoutingContext http) {
    HttpServerRequest request = http.request();
    boolean hasBody = request.method() == HttpMethod.PUT || request.method() == HttpMethod.POST;
    if (http.response().headers().contains(HttpHeaders.CONNECTION, HttpHeaders.CLOSE, true)) {
      request.connection().close();
    } else if (hasBody && !request.isEnded() && http.response().streamId() < 0) {
      long timer =
          http.vertx()
              .setTimer(ClientMemory.UPLOAD_TIME.toMillis(), _ -> request.connection().close());
      request.endHandler(_ -> http.vertx().cancelTimer(timer));
    }
  }

  private static void checkTarget(RequestTarget target, String uri) {
    for (String root : ROOTS_OF_KEYS) {
      if (target.isUnder(root)) {
        KeyEncoding.checkPath(target, root);
        return;
      }
    }
    if (target.path().indexOf(';') >= 0) {
      // The framework would drop it and what follows, and so reach another resource.
      throw ProblemException.badRequest("Only a key can have a semicolon in its path.");
    }
    try {
      var _ = new URI(uri);
    } catch (URISyntaxException malformed) {
      throw ProblemException.badRequest(
          "The request target is not a URI: " + malformed.getReason() + ".");
    }
  }
}
