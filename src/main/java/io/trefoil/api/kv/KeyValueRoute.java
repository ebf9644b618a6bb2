package io.trefoil.api.kv;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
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
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Operation.Delete;
import io.trefoil.core.operation.Operation.Get;
import io.trefoil.core.operation.Operation.Put;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.Caller;
import io.trefoil.service.ClientMemory;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Reads and writes keys over HTTP, as docs/reference/http.md describes. Each method checks the
/// whole request before it starts the operation. The key is read from the raw request target.
///
/// It is not a resource of the framework: values are bytes, so nothing has to be negotiated or
/// converted, and nearly all requests come here (decision 0039).
@Singleton
public class KeyValueRoute {

  /// The path before every key.
  public static final String ROOT = "/v1/kv";

  private static final String CONSISTENCY = "consistency";
  private static final List<String> READ_PARAMETERS = List.of(KeyEncoding.PARAMETER, CONSISTENCY);
  private static final String ADD = "add";
  private static final String EXPIRE = "expire";
  private static final List<String> POST_PARAMETERS = List.of(KeyEncoding.PARAMETER, ADD, EXPIRE);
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

  /// Answers a request. An operation that still waits is not begun when its client has left.
  public void handle(RoutingContext http) {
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
  }

  /// The body of the answer. Its status and its headers are set by then.
  private Uni<Buffer> answer(RoutingContext http) {
    return switch (http.request().method().name()) {
      case "POST" -> post(http);
      case "PUT" -> write(http);
      case "DELETE" -> delete(http);
      default -> get(http);
    };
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
    return service
        .execute(Callers.of(context), request)
        .map(new ReadAnswers(http, consistency, held)::of);
  }

  /// Creates a key, adds to its number, or changes its expiry.
  private Uni<Buffer> post(RoutingContext context) {
    HttpServerRequest http = context.request();
    RequestTarget target = RequestTarget.of(http.uri());
    var parameters = QueryParameters.parse(target.query(), POST_PARAMETERS);
    Key key = KeyEncoding.parse(target, ROOT, parameters);
    Optional<String> amount = parameters.word(ADD);
    Optional<String> ttl = parameters.word(EXPIRE);
    if (ttl.isPresent() && (amount.isPresent() || http.headers().contains(RequestOptions.TTL))) {
      throw ProblemException.badRequest(
          "The query parameter expire goes neither with add nor with the header Trefoil-TTL."
              + " An addition that creates its key takes the expiry from that header.");
    }
    if (amount.isPresent()) {
      return withoutBody(context, ADD, () -> add(context, key, amount.get()));
    }
    if (ttl.isPresent()) {
      return withoutBody(context, EXPIRE, () -> expire(context, key, ttl.get()));
    }
    Condition condition = Conditions.ofPost(http.headers());
    return put(context, key, condition)
        .map(outcome -> new WriteAnswers(http.response()).ofPost(key, outcome));
  }

  /// Refuses a value that would not be stored.
  ///
  /// @param parameter the query parameter that takes its place
  private Uni<Buffer> withoutBody(
      RoutingContext context, String parameter, Supplier<Uni<Buffer>> then) {
    return service
        .upload(
            Callers.of(context),
            memory ->
                ValueBody.read(context.request(), valueBytes, memory, ClientMemory.UPLOAD_TIME))
        .flatMap(
            body -> {
              if (body.bytes().length > 0) {
                throw ProblemException.badRequest(
                    ("A POST with the query parameter %s takes no body. To write a value, leave the"
                            + " parameter out; the header Trefoil-TTL sets its expiry.")
                        .formatted(parameter));
              }
              return then.get();
            });
  }

  private Uni<Buffer> add(RoutingContext context, Key key, String amount) {
    HttpServerRequest http = context.request();
    var add =
        new Operation.Add(
            key,
            amountOf("The query parameter add", amount),
            valueBytes,
            Conditions.ofPut(http.headers()));
    return service
        .execute(Callers.of(context), RequestOptions.ofWrite(http.headers(), mostTtl).request(add))
        .map(new WriteAnswers(http.response())::ofAddition);
  }

  /// Reads what to add.
  ///
  /// @param name the parameter or field, for the error text
  static long amountOf(String name, String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw ProblemException.badRequest(
          "%s is '%s'; it must be a whole number of 64 bits.".formatted(name, text));
    }
  }

  private Uni<Buffer> expire(RoutingContext context, Key key, String ttl) {
    HttpServerRequest http = context.request();
    long millis = TimeToLive.parseMillisOrNever("The query parameter expire", ttl, mostTtl);
    var expire = new Operation.Expire(key, Conditions.ofExisting(http.headers()));
    boolean conditional = http.headers().contains(Conditions.IF_MATCH);
    return service
        .execute(
            Callers.of(context),
            RequestOptions.of(http.headers()).request(expire).expiringAfter(millis))
        .map(outcome -> new WriteAnswers(http.response()).ofExpiry(conditional, outcome));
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
    Condition condition = Conditions.ofExisting(http.headers());
    boolean conditional = http.headers().contains(Conditions.IF_MATCH);
    Request request = RequestOptions.of(http.headers()).request(new Delete(key, condition));
    return service
        .execute(Callers.of(context), request)
        .map(outcome -> new WriteAnswers(http.response()).ofDelete(conditional, outcome));
  }

  private Uni<Outcome> put(RoutingContext context, Key key, Condition condition) {
    HttpServerRequest http = context.request();
    RequestOptions preferences = RequestOptions.ofWrite(http.headers(), mostTtl);
    Caller caller = Callers.of(context);
    // The service checks this when the body has arrived. A client is spared sending it in vain.
    caller.require(Need.of(Role.WRITER, key.text()));
    return service.upload(
        caller,
        memory ->
            ValueBody.read(http, valueBytes, memory, ClientMemory.UPLOAD_TIME)
                .map(value -> preferences.request(new Put(key, value, condition)))
                .flatMap(request -> service.execute(caller, request)));
  }

  private static Key keyToWrite(HttpServerRequest http) {
    RequestTarget target = RequestTarget.of(http.uri());
    return KeyEncoding.parse(target, ROOT, QueryParameters.parse(target.query(), WRITE_PARAMETERS));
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
