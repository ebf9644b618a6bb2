package io.trefoil.api.http;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.trefoil.api.access.Callers;
import io.trefoil.core.model.NodeId;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.trefoil.service.problem.ProblemKind.OperationEffect;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;

/// Makes HTTP answers from problems: RFC 9457 problem JSON, and the headers that belong to it.
@Singleton
public class ProblemAnswers {

  private static final Logger LOG = Logger.getLogger(ProblemAnswers.class);
  private static final Pattern ROUTE = Pattern.compile("(?s)^(/[^/]*/[^/]*).*");

  private static final String RETRY_SECONDS = "1";

  /// The name under which a request's context has its key.
  private static final String KEY = "trefoil.key";

  private final NodeFacade node;
  private final KeyService service;

  /// Names by id. The name of an id never changes.
  private final Map<NodeId, String> names = new ConcurrentHashMap<>();

  /// Answers that use the names of nodes from this node's view of the cluster.
  @Inject
  ProblemAnswers(NodeFacade node, KeyService service) {
    this.node = node;
    this.service = service;
  }

  /// Notes the key or prefix of a request, for the record of its refusal.
  public static void nameKey(RoutingContext http, String key) {
    http.put(KEY, key);
  }

  /// The key or prefix that [#nameKey] has noted; empty text if there is none.
  public static String keyOf(RoutingContext http) {
    return http.get(KEY, "");
  }

  /// Ends a response with a body, or with the problem of its failure. If the client leaves first,
  /// the work is cancelled, so that operations which still wait are not begun.
  public void answer(RoutingContext http, Uni<Buffer> body) {
    Cancellable work = body.subscribe().with(http.response()::end, failure -> fail(http, failure));
    if (!http.response().ended()) {
      http.addEndHandler(_ -> work.cancel());
    }
  }

  /// Answers a request that has failed, and that the framework does not route to a resource.
  public void fail(RoutingContext http, Throwable failure) {
    send(http.response(), problemOf(http, failure));
  }

  /// The answer to a request that had this problem.
  public Uni<Response> of(Problem problem) {
    var answer = Response.status(problem.status());
    addHeaders(problem, answer::header);
    return document(problem).map(json -> answer.entity(json.toBuffer().getBytes()).build());
  }

  /// Answers a request that the framework does not route to a resource.
  public void send(HttpServerResponse response, Problem problem) {
    namesOf(problem.missing()).subscribe().with(missing -> send(response, problem, missing));
  }

  /// Answers a request before anything is known about the cluster.
  public static void refuse(HttpServerResponse response, Problem problem) {
    send(response, problem, List.of());
  }

  /// Answers a request whose path does not support its method.
  ///
  /// @param allowed the methods that it supports
  public static void refuseMethod(HttpServerRequest request, String allowed) {
    request.response().putHeader(HttpHeaders.ALLOW, allowed);
    refuse(request.response(), methodNotAllowed(request));
  }

  /// The problem of such a request.
  public static Problem methodNotAllowed(HttpServerRequest request) {
    String path = RequestTarget.of(request.uri()).path();
    return Problem.of(
        ProblemKind.METHOD_NOT_ALLOWED,
        "'%s' does not support %s.".formatted(path, request.method()));
  }

  /// The problem of a request that failed. A refusal for a limit is recorded. If the reason is a
  /// defect of the program, it is logged and not sent to the client.
  public Problem problemOf(RoutingContext context, Throwable failure) {
    HttpServerRequest http = context.request();
    return switch (failure) {
      case ProblemException refusal -> {
        if (refusal.isOfLimit()) {
          // The rest of the path may be a key.
          String request = http.method() + " " + ROUTE.matcher(http.path()).replaceFirst("$1");
          Callers.find(context)
              .ifPresent(
                  caller -> service.traffic().refused(caller, request, keyOf(context), refusal));
        }
        yield refusal.problem();
      }
      case ReplyException silence -> unanswered(silence, http);
      default -> {
        LOG.errorf(failure, "%s %s failed", http.method(), http.uri());
        yield internalError(http);
      }
    };
  }

  /// A node that did not answer the API: it is starting or stopping, its event loop is busy, or it
  /// failed, which it has logged.
  private static Problem unanswered(ReplyException failure, HttpServerRequest http) {
    return switch (failure.failureType()) {
      case NO_HANDLERS -> Problem.of(ProblemKind.NOT_READY, "This node is starting or stopping.");
      case TIMEOUT ->
          Problem.of(ProblemKind.NOT_READY, "This node did not answer in time.")
              .effect(effectOf(http));
      case RECIPIENT_FAILURE, ERROR -> internalError(http);
    };
  }

  /// The problem of a request that met a defect of the program.
  public static Problem internalError(HttpServerRequest http) {
    return Problem.of(
            ProblemKind.INTERNAL_ERROR,
            "This node could not process the request because of an internal error; see its log.")
        .effect(effectOf(http));
  }

  /// What a request has changed if its answer is not known.
  private static OperationEffect effectOf(HttpServerRequest http) {
    return RequestCheck.READ_METHODS.contains(http.method())
        ? OperationEffect.NONE
        : OperationEffect.UNKNOWN;
  }

  private static void send(HttpServerResponse response, Problem problem, List<String> missing) {
    response.setStatusCode(problem.status());
    addHeaders(problem, response::putHeader);
    response.end(problem.json(missing).toBuffer());
  }

  /// The JSON document of a problem, for an answer that has other parts, too.
  public Uni<JsonObject> document(Problem problem) {
    return namesOf(problem.missing()).map(missing -> problem.json(missing));
  }

  private static void addHeaders(Problem problem, BiConsumer<String, String> headers) {
    headers.accept(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE);
    problem
        .current()
        .map(EntityTags::write)
        .ifPresent(tag -> headers.accept(HttpHeaders.ETAG, tag));
    if (problem.kind() == ProblemKind.UNAUTHENTICATED) {
      headers.accept(HttpHeaders.WWW_AUTHENTICATE, "Bearer");
    }
    if (problem.kind().isTemporary() && problem.effect() != OperationEffect.UNKNOWN) {
      headers.accept(HttpHeaders.RETRY_AFTER, RETRY_SECONDS);
    }
  }

  /// The names of nodes, or the id where the name is unknown.
  public Uni<List<String>> namesOf(List<NodeId> nodes) {
    if (names.keySet().containsAll(nodes)) {
      return Uni.createFrom().item(() -> knownNames(nodes));
    }
    return node.cluster()
        .onItem()
        .invoke(view -> view.members().forEach(member -> names.put(member.id(), member.name())))
        .map(_ -> knownNames(nodes))
        .onFailure()
        .recoverWithItem(() -> knownNames(nodes));
  }

  /// The same without asking the node. After [#namesOf] has ended, it has the same result.
  public List<String> knownNames(List<NodeId> nodes) {
    return nodes.stream().map(id -> names.getOrDefault(id, id.toString())).toList();
  }
}
