package io.trefoil.api.kv;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.trefoil.api.http.Conditions;
import io.trefoil.api.http.EntityTags;
import io.trefoil.api.http.KeyEncoding;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.http.ValueBody;
import io.trefoil.api.memory.UnreadAnswers;
import io.trefoil.api.memory.UploadMemory;
import io.trefoil.api.problem.OutcomeProblems;
import io.trefoil.api.problem.ProblemException;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation.Delete;
import io.trefoil.core.operation.Operation.Get;
import io.trefoil.core.operation.Operation.Put;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Reads and writes keys over HTTP, as docs/reference/http.md describes. Each method checks the
/// whole request before it starts the operation. The key is read from the raw request target.
///
/// It is not a resource of the framework: values are bytes, so nothing has to be negotiated or
/// converted, and nearly all requests come here (decision 0039).
@Singleton
public class KeyValueRoute {

  /// The path before every key.
  public static final String ROOT = "/v1/kv";

  /// The methods that a key supports.
  public static final String METHODS = "GET, HEAD, POST, PUT, DELETE, OPTIONS";

  private static final String CONSISTENCY = "consistency";
  private static final List<String> READ_PARAMETERS = List.of(KeyEncoding.PARAMETER, CONSISTENCY);
  private static final String ADD = "add";
  private static final List<String> POST_PARAMETERS = List.of(KeyEncoding.PARAMETER, ADD);
  private static final List<String> WRITE_PARAMETERS = List.of(KeyEncoding.PARAMETER);

  private final FairQueue queue;
  private final Adder adder;
  private final ProblemAnswers problems;
  private final UploadMemory memory;
  private final UnreadAnswers unreadAnswers;
  private final int valueBytes;
  private final Duration mostTtl;

  /// The keys, as this node reads and writes them.
  @Inject
  KeyValueRoute(
      FairQueue queue,
      Adder adder,
      ProblemAnswers problems,
      UploadMemory memory,
      UnreadAnswers unreadAnswers,
      TrefoilSettings settings) {
    this.unreadAnswers = unreadAnswers;
    this.adder = adder;
    this.problems = problems;
    this.queue = queue;
    this.memory = memory;
    this.valueBytes = settings.limits().valueBytes();
    this.mostTtl = settings.limits().ttl();
  }

  void register(@Observes Router router) {
    router.route(ROOT + "/*").handler(this::handle);
  }

  /// An operation that still waits for its turn is not begun when its client has left. Quarkus has
  /// paused the request: a body that nobody reads is dropped once it is resumed.
  private void handle(RoutingContext http) {
    if (http.response().closed()) {
      return;
    }
    HttpServerRequest request = http.request();
    Cancellable work =
        Uni.createFrom()
            .deferred(() -> answer(http))
            .subscribe()
            .with(
                http.response()::end,
                failure ->
                    problems.send(http.response(), ProblemAnswers.problemOf(failure, request)));
    if (!http.response().ended()) {
      http.addEndHandler(_ -> work.cancel());
    }
    if (!request.isEnded()) {
      request.resume();
    }
  }

  /// The body of the answer. Its status and its headers are set by then.
  private Uni<Buffer> answer(RoutingContext http) {
    return switch (http.request().method().name()) {
      case "GET", "HEAD" -> get(http);
      case "POST" -> create(http);
      case "PUT" -> write(http);
      case "DELETE" -> delete(http);
      default -> listMethods(http.request());
    };
  }

  private static Uni<Buffer> listMethods(HttpServerRequest http) {
    http.response().putHeader(HttpHeaders.ALLOW, METHODS);
    if (http.method() != HttpMethod.OPTIONS) {
      throw new ProblemException(ProblemAnswers.methodNotAllowed(http));
    }
    return Uni.createFrom().item(Buffer.buffer(0));
  }

  /// Reads a key.
  private Uni<Buffer> get(RoutingContext context) {
    HttpServerRequest http = context.request();
    RequestTarget target = RequestTarget.of(http.uri());
    var parameters = QueryParameters.parse(target.query(), READ_PARAMETERS);
    Key key = KeyEncoding.parse(target, ROOT, parameters);
    Consistency consistency = consistencyOf(parameters);
    Optional<EntityTags> held = Conditions.ofRead(http.headers());
    Request request = RequestOptions.of(http.headers()).request(new Get(key, consistency));
    return queue
        .execute(context, request)
        .invoke(unreadAnswers::checkRoom)
        .map(new ReadAnswers(http, consistency, held)::of);
  }

  /// Creates a key, or adds to its number.
  private Uni<Buffer> create(RoutingContext context) {
    HttpServerRequest http = context.request();
    RequestTarget target = RequestTarget.of(http.uri());
    var parameters = QueryParameters.parse(target.query(), POST_PARAMETERS);
    Key key = KeyEncoding.parse(target, ROOT, parameters);
    if (parameters.values().containsKey(ADD)) {
      return add(context, key, parameters.values().get(ADD));
    }
    Condition condition = Conditions.ofPost(http.headers());
    return put(context, key, condition)
        .map(outcome -> new WriteAnswers(http.response()).ofPost(key, outcome));
  }

  private Uni<Buffer> add(RoutingContext context, Key key, String amount) {
    HttpServerRequest http = context.request();
    RequestOptions options = RequestOptions.of(http.headers());
    if (!amount.matches("-?[0-9]{1,18}")) {
      throw ProblemException.badRequest(
          "The query parameter add is '%s'; it must be a whole number with 18 digits at most."
              .formatted(amount));
    }
    if (options.idempotency() != 0
        || options.ack() != Request.Ack.QUORUM
        || Conditions.isIn(http.headers())) {
      throw ProblemException.badRequest(
          "An addition has no Idempotency-Key, no Trefoil-Ack and no condition.");
    }
    long number = Long.parseLong(amount);
    return queue
        .inTurn(
            context,
            options.timeoutMillis(),
            left -> adder.add(key, number, left).map(Optional::of),
            Optional.<Adder.Sum>empty())
        .map(
            done ->
                done.orElseThrow(() -> OutcomeProblems.notDone(new Outcome.Reason.Overloaded())))
        .map(new WriteAnswers(http.response())::ofAddition);
  }

  /// Writes a key, under the condition in the headers.
  private Uni<Buffer> write(RoutingContext context) {
    HttpServerRequest http = context.request();
    Key key = keyToWrite(http);
    Condition condition = Conditions.ofPut(http.headers());
    return put(context, key, condition)
        .map(outcome -> new WriteAnswers(http.response()).ofPut(condition, outcome));
  }

  /// Deletes a key.
  private Uni<Buffer> delete(RoutingContext context) {
    HttpServerRequest http = context.request();
    Key key = keyToWrite(http);
    Condition condition = Conditions.ofDelete(http.headers());
    boolean conditional = http.headers().contains(Conditions.IF_MATCH);
    Request request = RequestOptions.of(http.headers()).request(new Delete(key, condition));
    return queue
        .execute(context, request)
        .map(outcome -> new WriteAnswers(http.response()).ofDelete(conditional, outcome));
  }

  private Uni<Outcome> put(RoutingContext context, Key key, Condition condition) {
    HttpServerRequest http = context.request();
    RequestOptions preferences = RequestOptions.ofWrite(http.headers(), mostTtl);
    UploadMemory.Upload upload = memory.begin();
    return ValueBody.read(http, valueBytes, upload, ValueBody.MOST_TIME)
        .flatMap(
            value -> queue.execute(context, preferences.request(new Put(key, value, condition))))
        .onTermination()
        .invoke(upload::close);
  }

  private static Key keyToWrite(HttpServerRequest http) {
    RequestTarget target = RequestTarget.of(http.uri());
    return KeyEncoding.parse(target, ROOT, QueryParameters.parse(target.query(), WRITE_PARAMETERS));
  }

  private static Consistency consistencyOf(QueryParameters parameters) {
    String text = parameters.values().getOrDefault(CONSISTENCY, "linearizable");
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
