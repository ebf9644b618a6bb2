package io.trefoil.api.kv;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.TokenFile;
import io.trefoil.api.http.Conditions;
import io.trefoil.api.http.JsonBody;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.http.ValueBody;
import io.trefoil.api.memory.ListDocument;
import io.trefoil.api.memory.ReadMemory;
import io.trefoil.api.memory.UploadMemory;
import io.trefoil.api.problem.Problem;
import io.trefoil.api.problem.ProblemException;
import io.trefoil.api.problem.ProblemKind;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Outcome;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.runtime.settings.LimitSettings;
import io.trefoil.runtime.settings.TrefoilSettings;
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
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/// Carries out many independent operations in one request, as docs/reference/http.md describes. A
/// wrong one fails alone.
@Singleton
@Path(BatchResource.ROOT)
public class BatchResource {

  /// The path of batches.
  public static final String ROOT = KeyValueRoute.ROOT + ":batch";

  private static final String OPERATIONS = "operations";
  private static final String OUTCOMES = "outcomes";

  /// More than the names and values of an operation.
  private static final int MOST_PARTS = 50;

  private final FairQueue queue;
  private final RateLimit rateLimit;
  private final UploadMemory memory;
  private final ReadMemory readMemory;
  private final ProblemAnswers answers;
  private final TokenFile tokens;
  private final LimitSettings limits;
  private final BoundedJson json;

  /// Batches for this node.
  @Inject
  BatchResource(
      FairQueue queue,
      RateLimit rateLimit,
      UploadMemory memory,
      ReadMemory readMemory,
      ProblemAnswers answers,
      TokenFile tokens,
      TrefoilSettings settings) {
    this.tokens = tokens;
    this.queue = queue;
    this.rateLimit = rateLimit;
    this.memory = memory;
    this.readMemory = readMemory;
    this.answers = answers;
    this.limits = settings.limits();
    this.json = new BoundedJson((limits.batchRequests() + 1L) * MOST_PARTS);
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
    QueryParameters.parse(RequestTarget.of(http.uri()).query(), List.of());
    UploadMemory.Upload upload = memory.begin();
    return ValueBody.read(http, limits.batchBytes(), upload, ValueBody.MOST_TIME)
        .flatMap(
            body ->
                isLines(body)
                    ? run(lines(body), options, context, BatchResource::linesOf)
                    : run(operations(body), options, context, BatchResource::documentOf))
        .onTermination()
        .invoke(upload::close);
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
      RoutingContext context,
      Function<List<JsonObject>, Response> form) {
    rateLimit.countBatch(context, texts.size());
    ClientRights rights = tokens.rightsOf(context);
    List<Uni<JsonObject>> results = new ArrayList<>(Collections.nCopies(texts.size(), null));
    Map<Integer, BatchOperation> writes = new LinkedHashMap<>();
    Map<Integer, BatchOperation> reads = new LinkedHashMap<>();
    for (int i = 0; i < texts.size(); i++) {
      try {
        BatchOperation operation = BatchOperation.parse(objectOf(texts.get(i)), options, limits);
        tokens.require(context, rights, operation.need());
        (operation.isRead() ? reads : writes).put(i, operation);
      } catch (ProblemException refusal) {
        results.set(i, answers.document(refusal.problem()));
      }
    }
    if (reads.isEmpty()) {
      return execute(context, writes, results).flatMap(_ -> answer(results, form));
    }
    return readMemory.use(
        share ->
            Uni.join()
                .all(execute(context, writes, results), read(context, reads, share, results))
                .andFailFast()
                .flatMap(_ -> answer(results, form)));
  }

  private static Uni<Response> answer(
      List<Uni<JsonObject>> results, Function<List<JsonObject>, Response> form) {
    return Uni.join().all(results).andFailFast().map(form);
  }

  private Uni<List<Outcome>> execute(
      RoutingContext http, Map<Integer, BatchOperation> operations, List<Uni<JsonObject>> results) {
    return queue
        .executeAll(http, operations.values().stream().map(BatchOperation::request).toList())
        .invoke(
            outcomes -> {
              Iterator<Outcome> next = outcomes.iterator();
              operations.forEach((i, each) -> results.set(i, answer(each, next.next())));
            });
  }

  /// Reads keys, a few at a time, until the answer is full. The rest is left to another request.
  private Uni<List<Outcome>> read(
      RoutingContext http,
      Map<Integer, BatchOperation> left,
      ReadMemory.Share share,
      List<Uni<JsonObject>> results) {
    int size = share.bytes() < limits.batchBytes() ? share.reserve(left.size()) : 0;
    if (size == 0) {
      left.keySet().forEach(i -> results.set(i, answers.document(full())));
      return Uni.createFrom().item(List.of());
    }
    Map<Integer, BatchOperation> next = new LinkedHashMap<>();
    left.entrySet().stream().limit(size).forEach(each -> next.put(each.getKey(), each.getValue()));
    left.keySet().removeAll(next.keySet());
    return execute(http, next, results)
        .invoke(share::add)
        .flatMap(
            outcomes ->
                left.isEmpty()
                    ? Uni.createFrom().item(outcomes)
                    : read(http, left, share, results));
  }

  private Problem full() {
    return Problem.of(
        ProblemKind.OVERLOADED,
        ("The values in the answer have %d bytes or more (trefoil.limits.batch-bytes), or this node"
                + " has no memory for more. Read this key in another request.")
            .formatted(limits.batchBytes()));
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
