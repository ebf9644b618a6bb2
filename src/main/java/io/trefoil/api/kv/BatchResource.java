package io.trefoil.api.kv;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.Conditions;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.http.ValueBody;
import io.trefoil.core.operation.Outcome;
import io.trefoil.runtime.settings.LimitSettings;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.Caller;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// Carries out many operations in one request, as docs/reference/http.md describes. A wrong one
/// fails alone.
@Singleton
@Path(BatchResource.ROOT)
public class BatchResource {

  /// The path of batches.
  public static final String ROOT = KeyValueRoute.ROOT + ":batch";

  private final KeyService service;
  private final ProblemAnswers answers;
  private final LimitSettings limits;
  private final BatchFormat format;

  /// Batches for this node.
  @Inject
  BatchResource(KeyService service, ProblemAnswers answers, TrefoilSettings settings) {
    this.service = service;
    this.answers = answers;
    this.limits = settings.limits();
    this.format = new BatchFormat(limits.batchRequests(), "trefoil.limits.batch-requests");
  }

  /// Carries out the operations in the body: one JSON document, or one a line.
  @POST
  public Uni<Response> run(@Context RoutingContext context) {
    HttpServerRequest http = context.request();
    RequestOptions options = RequestOptions.ofBatch(http.headers());
    if (options.idempotency().hash() != 0 || Conditions.isIn(http.headers())) {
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
        body -> run(format.operations(body), options, caller, BatchFormat.answerTo(body)));
  }

  /// @param form makes the answer
  private Uni<Response> run(
      List<?> texts,
      RequestOptions options,
      Caller caller,
      Function<List<JsonObject>, Response> form) {
    List<Uni<JsonObject>> results = new ArrayList<>(Collections.nCopies(texts.size(), null));
    List<KeyService.Item> items = new ArrayList<>(texts.size());
    for (int i = 0; i < texts.size(); i++) {
      int index = i;
      String key = "";
      try {
        JsonObject json = BatchFormat.objectOf(texts.get(i));
        key = BatchFormat.keyOf(json);
        BatchOperation operation = BatchOperation.parse(json, options, limits);
        Consumer<Outcome> executed =
            outcome -> results.set(index, answer(caller, operation, outcome));
        String named = key;
        Consumer<Problem> refused =
            problem -> results.set(index, failure(caller, named, new ProblemException(problem)));
        items.add(new KeyService.Item(operation.request(), executed, refused));
      } catch (ProblemException malformed) {
        results.set(index, failure(caller, key, malformed));
      }
    }
    return service.batch(caller, items, () -> Uni.join().all(results).andFailFast().map(form));
  }

  private Uni<JsonObject> answer(Caller caller, BatchOperation operation, Outcome outcome) {
    try {
      return Uni.createFrom().item(operation.answer(outcome));
    } catch (ProblemException problem) {
      return failure(caller, operation.request().operation().key().text(), problem);
    }
  }

  private Uni<JsonObject> failure(Caller caller, String key, ProblemException problem) {
    service.traffic().refused(caller, "POST " + ROOT, key, problem);
    return answers.document(problem.problem());
  }
}
