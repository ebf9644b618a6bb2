package io.trefoil.api;

import io.trefoil.api.console.ConsolePage;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.RequestCheck;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;

/// Answers requests for `/`. Browsers are sent to the console. Programs see which node this is and
/// where to go on. Load balancers that check a server with `OPTIONS /`, such as HAProxy, learn
/// whether the node is ready.
final class RootPage {

  private static final String ALLOWED = "GET, HEAD, OPTIONS";

  private final NodeFacade node;

  RootPage(NodeFacade node) {
    this.node = node;
  }

  /// Answers a request.
  void answer(HttpServerRequest request) {
    HttpServerResponse response = request.response();
    if (request.method() == HttpMethod.OPTIONS) {
      response.putHeader(HttpHeaders.ALLOW, ALLOWED);
      answerCheck(response);
      return;
    }
    if (request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD) {
      response.putHeader(HttpHeaders.VARY, "Accept, User-Agent");
      if (wantsPage(request)) {
        ConsolePage.redirect(response);
        return;
      }
      Buffer body = Buffer.buffer(links().encodePrettily() + "\n");
      response.putHeader(HttpHeaders.CONTENT_TYPE, "application/json");
      response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()));
      response.end(request.method() == HttpMethod.HEAD ? Buffer.buffer() : body);
      return;
    }
    ProblemAnswers.refuseMethod(request, ALLOWED);
  }

  /// Accept alone does not tell: older Javas ask for HTML, too.
  private static boolean wantsPage(HttpServerRequest request) {
    return RequestCheck.isBrowser(request.headers())
        && request.headers().getAll(HttpHeaders.ACCEPT).stream()
            .anyMatch(types -> types.contains("text/html"));
  }

  private void answerCheck(HttpServerResponse response) {
    if (node.readiness().ready()) {
      response.setStatusCode(204).end();
    } else {
      ProblemAnswers.refuse(response, Problem.of(ProblemKind.NOT_READY, node.readiness().reason()));
    }
  }

  private JsonObject links() {
    return new JsonObject()
        .put("service", "trefoil")
        .put("node", node.name())
        .put("ready", node.readiness().ready())
        .put("values", "/v1/kv/{key}")
        .put("cluster", "/v1/cluster")
        .put("health", "/q/health/ready")
        .put("metrics", "/q/metrics")
        .put("console", ConsolePage.ROOT + "/")
        .put("documentation", "/q/swagger-ui");
  }
}
