package io.trefoil.api.kv;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.Conditions;
import io.trefoil.api.http.JsonBody;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.http.ValueBody;
import io.trefoil.api.memory.ListDocument;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Outcome;
import io.trefoil.runtime.settings.LimitSettings;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.Caller;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;

/// Carries out many operations in one request, as docs/reference/http.md describes. A wrong one
/// fails alone.
@Singleton
@Path(BatchResource.ROOT)
public class BatchResource {

  /// The path of batches.
  public static final String ROOT = KeyValueRoute.ROOT + ":batch";

  private static final String OPERATIONS = "operations";
  private static final String OUTCOMES = "outcomes";

  /// More than the names and values of an operation.
  private static final int MAX_PARTS = 50;

  private final KeyService service;
  private final ProblemAnswers answers;
  private final LimitSettings limits;
  private final BoundedJson json;

  /// Batches for this node.
  @Inject
  BatchResource(KeyService service, ProblemAnswers answers, TrefoilSettings settings) {
    this.service = service;
    this.answers = answers;
    this.limits = settings.limits();
    this.json = new BoundedJson((limits.batchRequests() + 1L) * MAX_PARTS);
  }

  /// Carries out the operations in the body: one JSON document, or one a line.
  @POST
  public Uni<Response> run(@Context RoutingContext context) {
    HttpServerRequest http = context.request();
    RequestOptions options = RequestOptions.ofBatch(http.headers());
    if (options.idempotency() != 0 || Conditions.isIn(http.headers())) {
      throw ProblemException.badRequest(
          "A batch has no Idempotency-Key and no condition; give each operation its own fields"
              + " idempotencyKey, ifMatch and ifNoneMatch.");
    }
    QueryParameters.parse(RequestTarget.of(context).query(), List.of());
    Caller caller = Callers.of(context);
    return ValueBody.useInTurn(
        context,
        service,
        limits.batchBytes(),
        options.timeoutMillis(),
        body ->
            isLines(body)
                ? run(lines(body), options, caller, BatchResource::linesOf)
                : run(operations(body), options, caller, BatchResource::documentOf));
  }

  private static boolean isLines(Value body) {
    return body.contentType().toLowerCase(Locale.ROOT).startsWith(ListQuery.LINES_TYPE);
  }

  private List<Object> lines(Value body) {
    List<Object> lines = new ArrayList<>();
    text(body)
        .lines()
        .filter(line -> !line.isBlank())
        .limit(limits.batchRequests() + 1L)
        .forEach(lines::add);
    return checked(lines);
  }

  private static String text(Value body) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(body.bytes())).toString();
    } catch (CharacterCodingException _) {
      throw ProblemException.badRequest("The body is not text in UTF-8.");
    }
  }

  private List<Object> operations(Value body) {
    try {
      JsonObject whole = json.parse(body.bytes(), "The body");
      JsonArray operations = whole.getJsonArray(OPERATIONS);
      if (operations != null) {
        new JsonBody(whole).requireKnown(List.of(OPERATIONS));
        return checked(operations.stream().toList());
      }
    } catch (ClassCastException _) {
      // The exception below explains this case, too.
    }
    throw ProblemException.badRequest("The body is not a JSON object with the list operations.");
  }

  private List<Object> checked(List<Object> operations) {
    if (operations.isEmpty() || operations.size() > limits.batchRequests()) {
      throw ProblemException.badRequest(
          "The batch has %d operations; it must have 1 to %d (trefoil.limits.batch-requests)."
              .formatted(operations.size(), limits.batchRequests()));
    }
    return operations;
  }

  /// @param form makes the answer
  private Uni<Response> run(
      List<Object> texts,
      RequestOptions options,
      Caller caller,
      Function<List<JsonObject>, Response> form) {
    List<Uni<JsonObject>> results = new ArrayList<>(Collections.nCopies(texts.size(), null));
    List<KeyService.Item> items = new ArrayList<>(texts.size());
    for (int i = 0; i < texts.size(); i++) {
      int index = i;
      Consumer<Problem> refused = problem -> results.set(index, answers.document(problem));
      try {
        BatchOperation operation = BatchOperation.parse(objectOf(texts.get(i)), options, limits);
        Consumer<Outcome> executed = outcome -> results.set(index, answer(operation, outcome));
        items.add(new KeyService.Item(operation.request(), executed, refused));
      } catch (ProblemException malformed) {
        refused.accept(malformed.problem());
      }
    }
    return service.batch(caller, items, () -> Uni.join().all(results).andFailFast().map(form));
  }

  /// @param operation an element of the list, or a line
  private JsonObject objectOf(Object operation) {
    return switch (operation) {
      case JsonObject object -> object;
      case String line -> json.parse(line.getBytes(StandardCharsets.UTF_8), "The operation");
      case null, default ->
          throw ProblemException.badRequest("The operation is not a JSON object.");
    };
  }

  private Uni<JsonObject> answer(BatchOperation operation, Outcome outcome) {
    try {
      return Uni.createFrom().item(operation.answer(outcome));
    } catch (ProblemException problem) {
      return answers.document(problem.problem());
    }
  }

  private static Response documentOf(List<JsonObject> outcomes) {
    var document = new ListDocument(OUTCOMES);
    outcomes.forEach(document::add);
    return response("application/json", document.end(new JsonObject()));
  }

  private static Response linesOf(List<JsonObject> outcomes) {
    Buffer lines = Buffer.buffer();
    outcomes.forEach(each -> lines.appendBuffer(each.toBuffer()).appendByte((byte) '\n'));
    return response(ListQuery.LINES_TYPE, lines);
  }

  private static Response response(String type, Buffer body) {
    return Response.ok(body).header(HttpHeaders.CONTENT_TYPE, type).build();
  }
}
