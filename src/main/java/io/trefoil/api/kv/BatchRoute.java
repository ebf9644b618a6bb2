package io.trefoil.api.kv;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.Conditions;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.http.ValueBody;
import io.trefoil.api.memory.UnreadAnswers;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.settings.LimitSettings;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.Caller;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/// Carries out many operations in one request, as docs/reference/http.md describes. A wrong one
/// fails alone.
@Singleton
public class BatchRoute {

  /// The path of batches.
  public static final String ROOT = KeyValueRoute.ROOT + ":batch";

  /// The path of an [UnorderedBatch].
  public static final String UNORDERED_PATH = KeyValueRoute.ROOT + ":unordered";

  private static final String SETTING = "trefoil.limits.batch-requests";

  private final KeyService service;
  private final ProblemAnswers problems;
  private final UnreadAnswers unreadAnswers;
  private final LimitSettings limits;
  private final BatchReader ordered;
  private final BatchReader unordered;

  /// Batches for this node.
  @Inject
  BatchRoute(
      KeyService service,
      ProblemAnswers problems,
      UnreadAnswers unreadAnswers,
      TrefoilSettings settings) {
    this.service = service;
    this.problems = problems;
    this.unreadAnswers = unreadAnswers;
    this.limits = settings.limits();
    this.ordered = new BatchReader(limits.batchRequests(), SETTING);
    this.unordered =
        limits.batchRequests() < UnorderedBatch.MAX_OPERATIONS
            ? ordered
            : new BatchReader(UnorderedBatch.MAX_OPERATIONS, "");
  }

  /// Answers a request at one of the two paths.
  ///
  /// @throws ProblemException if it is refused at once
  public void handle(RoutingContext http, boolean isUnordered) {
    MultiMap headers = http.request().headers();
    RequestOptions options = RequestOptions.ofBatch(headers);
    if (options.idempotency().hash() != 0 || Conditions.isIn(headers)) {
      throw ProblemException.badRequest(
          "A batch has no Idempotency-Key and no condition; give each operation its own fields"
              + " idempotencyKey, ifMatch and ifNoneMatch.");
    }
    QueryParameters.parse(RequestTarget.of(http).query(), List.of());
    problems.answer(
        http,
        isUnordered
            ? ValueBody.use(
                http,
                service,
                Math.min(limits.batchBytes(), UnorderedBatch.MAX_BYTES),
                body -> runUnordered(http, body))
            : ValueBody.useInTurn(
                http,
                service,
                limits.batchBytes(),
                options.timeoutMillis(),
                body -> runInOrder(http, body, options)));
  }

  private Uni<Buffer> runUnordered(RoutingContext http, Value body) {
    List<OperationFields> operations = unordered.operations(body);
    var writer = new BatchWriter(BatchReader.isLines(body), problems);
    return new UnorderedBatch(http, service, problems, unreadAnswers, writer)
        .run(operations, limits);
  }

  private Uni<Buffer> runInOrder(RoutingContext http, Value body, RequestOptions options) {
    Caller caller = Callers.of(http);
    boolean isLines = BatchReader.isLines(body);
    List<OperationFields> operations = ordered.operations(body);
    List<OperationResult> results = new ArrayList<>(Collections.nCopies(operations.size(), null));
    List<KeyService.Item> items = new ArrayList<>(operations.size());
    for (int i = 0; i < operations.size(); i++) {
      int index = i;
      String key = operations.get(i).key();
      Consumer<OperationResult> end =
          result -> {
            if (result instanceof OperationResult.Failed(Problem problem)) {
              service.traffic().refused(caller, "POST " + ROOT, key, new ProblemException(problem));
            }
            results.set(index, result);
          };
      try {
        Request request = BatchOperation.parse(operations.get(i), options, limits);
        items.add(
            new KeyService.Item(
                request,
                outcome -> end.accept(OperationResult.of(request, outcome)),
                problem -> end.accept(new OperationResult.Failed(problem))));
      } catch (ProblemException malformed) {
        end.accept(new OperationResult.Failed(malformed.problem()));
      }
    }
    return service.batch(
        caller,
        items,
        () ->
            problems
                .namesOf(results.stream().flatMap(each -> each.missing().stream()).toList())
                .map(_ -> new BatchWriter(isLines, problems).all(results, http.response())));
  }
}
