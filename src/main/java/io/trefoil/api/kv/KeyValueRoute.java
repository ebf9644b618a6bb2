package io.trefoil.api.kv;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.Conditions;
import io.trefoil.api.http.EntityTags;
import io.trefoil.api.http.KeyEncoding;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.http.TimeToLive;
import io.trefoil.api.http.ValueBody;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Operation.Delete;
import io.trefoil.core.operation.Operation.Get;
import io.trefoil.core.operation.Operation.Put;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.Caller;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Reads and writes keys over HTTP, as docs/reference/http.md describes. Each method checks the
/// whole request before it starts the operation. The key is read from the raw request target.
///
/// It is not a resource of the framework: values are bytes, so nothing has to be negotiated or
/// converted, and nearly all requests come here.
@Singleton
public class KeyValueRoute {

  /// The path before every key.
  public static final String ROOT = "/v1/kv";

  /// `POST KEY?add=` under a path of its own. A generated client cannot call an operation both with
  /// and without a body, and reads a number only from JSON.
  public static final String ADD_PATH = ROOT + ":add";

  /// The same for `POST KEY?expire=`.
  public static final String EXPIRE_PATH = ROOT + ":expire";

  private static final String CONSISTENCY = "consistency";
  private static final List<String> READ_PARAMETERS = List.of(KeyEncoding.PARAMETER, CONSISTENCY);
  private static final String ADD = "add";
  private static final String EXPIRE = "expire";
  private static final List<String> POST_PARAMETERS =
      List.of(KeyEncoding.PARAMETER, ADD, Addition.MIN, Addition.MAX, EXPIRE);
  private static final List<String> WRITE_PARAMETERS = List.of(KeyEncoding.PARAMETER);

  private final KeyService service;
  private final ProblemAnswers problems;
  private final int valueBytes;
  private final Duration mostTtl;

  /// The keys, as this node reads and writes them.
  @Inject
  KeyValueRoute(KeyService service, ProblemAnswers problems, TrefoilSettings settings) {
    this.service = service;
    this.problems = problems;
    this.valueBytes = settings.limits().valueBytes();
    this.mostTtl = settings.limits().ttl();
  }

  /// Answers a request.
  ///
  /// @throws ProblemException if it is refused at once
  public void handle(RoutingContext http) {
    problems.answer(http, answer(http));
  }

  /// The body of the answer. Its status and its headers are set by then.
  private Uni<Buffer> answer(RoutingContext http) {
    String method = http.request().method().name();
    List<String> known =
        switch (method) {
          case "POST" -> POST_PARAMETERS;
          case "PUT", "DELETE" -> WRITE_PARAMETERS;
          default -> READ_PARAMETERS;
        };
    RequestTarget target = RequestTarget.of(http);
    var parameters = QueryParameters.parse(target.query(), known);
    if (target.path().equals(ADD_PATH) || target.path().equals(EXPIRE_PATH)) {
      return postAtOwnPath(http, target.path().substring(ROOT.length() + 1), parameters);
    }
    Key key = KeyEncoding.parse(target, ROOT, parameters);
    ProblemAnswers.nameKey(http, key.text());
    MultiMap headers = http.request().headers();
    return switch (method) {
      case "POST" -> post(http, key, parameters);
      case "PUT" -> put(http, key, Conditions.ofPut(headers));
      case "DELETE" -> {
        var delete = new Delete(key, Conditions.ofExisting(headers));
        yield change(http, RequestOptions.of(headers).request(delete));
      }
      default -> get(http, key, parameters);
    };
  }

  /// Reads a key.
  private Uni<Buffer> get(RoutingContext context, Key key, QueryParameters parameters) {
    HttpServerRequest http = context.request();
    Consistency consistency = consistencyOf(parameters);
    Optional<EntityTags> held = Conditions.ofRead(http.headers());
    Request request = RequestOptions.of(http.headers()).request(new Get(key, consistency));
    return execute(context, request).map(new ReadAnswers(http, consistency, held)::of);
  }

  /// Creates a key, adds to its number, or changes its expiry.
  private Uni<Buffer> post(RoutingContext context, Key key, QueryParameters parameters) {
    MultiMap headers = context.request().headers();
    Optional<String> amount = parameters.word(ADD);
    Optional<String> ttl = parameters.word(EXPIRE);
    if (ttl.isPresent() && (amount.isPresent() || headers.contains(RequestOptions.TTL))) {
      throw ProblemException.badRequest(
          "The query parameter expire goes neither with add nor with the header Trefoil-TTL."
              + " An addition that creates its key takes the expiry from that header.");
    }
    if (amount.isPresent()) {
      return withoutBody(context, key, ADD, () -> add(headers, key, parameters));
    }
    if (parameters.word(Addition.MIN).or(() -> parameters.word(Addition.MAX)).isPresent()) {
      throw ProblemException.badRequest("The query parameters min and max go only with add.");
    }
    if (ttl.isPresent()) {
      return withoutBody(context, key, EXPIRE, () -> expire(headers, key, ttl.get()));
    }
    return put(context, key, Conditions.ofPost(headers));
  }

  /// @param name the query parameter that the path stands for
  private Uni<Buffer> postAtOwnPath(RoutingContext http, String name, QueryParameters parameters) {
    if (parameters.word(name).isEmpty()
        || !parameters.values().containsKey(KeyEncoding.PARAMETER)) {
      throw ProblemException.badRequest(
          "This path needs the query parameters key and " + name + ".");
    }
    Key key = KeyEncoding.key(() -> parameters.get(KeyEncoding.PARAMETER).orElseThrow());
    ProblemAnswers.nameKey(http, key.text());
    return post(http, key, parameters)
        .invoke(
            sum -> {
              if (sum.length() > 0) {
                http.response().putHeader(HttpHeaders.CONTENT_TYPE, "application/json");
              }
            });
  }

  /// Refuses a value that would not be stored.
  ///
  /// @param parameter the query parameter that takes its place
  private Uni<Buffer> withoutBody(
      RoutingContext context, Key key, String parameter, Supplier<Request> request) {
    return withBody(
        context,
        key,
        body -> {
          if (body.bytes().length > 0) {
            throw ProblemException.badRequest(
                ("A POST with the query parameter %s takes no body. To write a value, leave the"
                        + " parameter out; the header Trefoil-TTL sets its expiry.")
                    .formatted(parameter));
          }
          return change(context, request.get());
        });
  }

  private Request add(MultiMap headers, Key key, QueryParameters parameters) {
    var add =
        new Addition("query parameter", parameters::word)
            .parse(key, valueBytes, Conditions.ofPut(headers));
    return RequestOptions.ofWrite(headers, mostTtl).request(add);
  }

  private Request expire(MultiMap headers, Key key, String ttl) {
    long millis = TimeToLive.parseMillisOrNever("The query parameter expire", ttl, mostTtl);
    var expire = new Operation.Expire(key, Conditions.ofExisting(headers));
    return RequestOptions.of(headers).request(expire).expiringAfter(millis);
  }

  private Uni<Buffer> put(RoutingContext http, Key key, Condition condition) {
    RequestOptions options = RequestOptions.ofWrite(http.request().headers(), mostTtl);
    return withBody(
        http, key, value -> change(http, options.request(new Put(key, value, condition))));
  }

  private Uni<Buffer> withBody(
      RoutingContext http, Key key, Function<Value, Uni<? extends Buffer>> work) {
    if (ValueBody.isCostly(http.request())) {
      service.requireWriter(Callers.of(http), key);
    }
    if (!ValueBody.isLarge(http.request())) {
      return ValueBody.use(http, service, valueBytes, work);
    }
    long timeoutMillis = RequestOptions.ofWrite(http.request().headers(), mostTtl).timeoutMillis();
    return ValueBody.useInTurn(http, service, valueBytes, timeoutMillis, work);
  }

  private Uni<Buffer> change(RoutingContext http, Request request) {
    return (request.ttlMillis() == Request.KEEP_TTL
            ? transact(http, request)
            : execute(http, request))
        .map(outcome -> new WriteAnswers(request).of(outcome, http.response()));
  }

  /// Executes a change as a transaction of one operation.
  private Uni<Outcome> transact(RoutingContext http, Request change) {
    if (change.ack() == Request.Ack.ALL) {
      throw ProblemException.badRequest(
          "A write that keeps the expiry is acknowledged by a quorum; leave out the header Trefoil-Ack.");
    }
    var alone = new OperationList(List.of(change));
    return service
        .transact(
            Callers.of(http),
            new Request(alone, change.ack(), 0, change.timeoutMillis())
                .identifiedBy(change.idempotency(), change.sequence()))
        .map(
            whole -> whole instanceof Outcome.Transacted done ? done.outcomes().getFirst() : whole);
  }

  private Uni<Outcome> execute(RoutingContext http, Request request) {
    return execute(service, Callers.of(http), http, request);
  }

  /// Executes an operation that counts as a request of its own.
  static Uni<Outcome> execute(
      KeyService service, Caller caller, RoutingContext http, Request request) {
    return RequestOptions.namesTimeout(http.request().headers())
        ? service.execute(caller, request)
        : service.executeWithDefaultTimeout(caller, request);
  }

  private static Consistency consistencyOf(QueryParameters parameters) {
    String text = parameters.word(CONSISTENCY).orElse("linearizable");
    return switch (text) {
      case "linearizable" -> Consistency.LINEARIZABLE;
      case "one" -> Consistency.ONE;
      default ->
          throw ProblemException.badRequest(
              "The query parameter consistency is '%s'; it must be 'linearizable' or 'one'."
                  .formatted(text));
    };
  }
}
