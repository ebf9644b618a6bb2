package io.trefoil.api;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/// Turns every exception of a request into an answer with a problem document.
@Singleton
public class ProblemMapper {

  private final ProblemAnswers answers;

  /// A mapper that uses these answers.
  @Inject
  ProblemMapper(ProblemAnswers answers) {
    this.answers = answers;
  }

  /// Problems that the framework found, such as an unknown path or method.
  @ServerExceptionMapper
  public Uni<Response> of(WebApplicationException exception, HttpServerRequest http) {
    int status = exception.getResponse().getStatus();
    if (status == 405) {
      http.response()
          .putHeader(HttpHeaders.ALLOW, ApiEndpoint.of(RequestTarget.of(http.uri())).allow);
    }
    return answers.of(problemOf(status, http));
  }

  /// All other failures.
  @ServerExceptionMapper
  public Uni<Response> of(Throwable failure, RoutingContext http) {
    return answers.of(answers.problemOf(http, failure));
  }

  private static Problem problemOf(int status, HttpServerRequest http) {
    String path = "'" + RequestTarget.of(http.uri()).path() + "'";
    return switch (status) {
      case 404 -> Problem.of(ProblemKind.NO_SUCH_PATH, "There is nothing at " + path + ".");
      case 405 -> ProblemAnswers.methodNotAllowed(http);
      case 406 ->
          Problem.of(
              ProblemKind.NOT_ACCEPTABLE,
              "The header Accept excludes the only media type that " + path + " has.");
      case 415 ->
          Problem.of(
              ProblemKind.UNSUPPORTED_MEDIA_TYPE,
              "The Content-Type of the request is not supported by " + path + ".");
      default ->
          status >= 400 && status < 500
              ? Problem.of(ProblemKind.BAD_REQUEST, "The request is malformed.")
              : ProblemAnswers.internalError(http);
    };
  }
}
