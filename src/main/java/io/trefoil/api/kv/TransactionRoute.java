package io.trefoil.api.kv;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.Conditions;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.http.ValueBody;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.settings.LimitSettings;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Carries out the operations of a batch atomically, as docs/reference/http.md describes.
@Singleton
public class TransactionRoute {
  /// The path of transactions.
  public static final String ROOT = KeyValueRoute.ROOT + ":transaction";

  private final KeyService service;
  private final ProblemAnswers problems;
  private final LimitSettings limits;
  private final BatchReader reader;

  @Inject
  TransactionRoute(KeyService service, ProblemAnswers problems, TrefoilSettings settings) {
    this.service = service;
    this.problems = problems;
    this.limits = settings.limits();
    this.reader =
        new BatchReader(Math.min(limits.batchRequests(), Operation.Transaction.MAX_SIZE), "");
  }

  /// Applies all operations in the body, or none.
  ///
  /// @throws ProblemException if the request is refused at once
  public void handle(RoutingContext http) {
    RequestOptions options = optionsOf(http.request().headers());
    QueryParameters.parse(RequestTarget.of(http).query(), List.of());
    Function<Value, Uni<? extends Buffer>> work = body -> run(body, options, http);
    problems.answer(
        http,
        ValueBody.isCostly(http.request())
            ? ValueBody.useInTurn(http, service, limits.batchBytes(), options.timeoutMillis(), work)
            : ValueBody.use(http, service, limits.batchBytes(), work));
  }

  private static RequestOptions optionsOf(MultiMap headers) {
    RequestOptions options = RequestOptions.ofBatch(headers);
    if (Conditions.isIn(headers)) {
      throw ProblemException.badRequest(
          "A transaction has no condition; give its operations the fields ifMatch and ifNoneMatch.");
    }
    if (options.ack() == Request.Ack.ALL) {
      throw ProblemException.badRequest(
          "A transaction is acknowledged by a quorum; leave out the header Trefoil-Ack.");
    }
    return options;
  }

  private Uni<Buffer> run(Value body, RequestOptions options, RoutingContext http) {
    var transaction = new OperationList(parse(body, options, http));
    ProblemAnswers.nameKey(http, transaction.key().text());
    if (transaction.bytes() > Operation.Transaction.MAX_WRITE_BYTES) {
      throw OutcomeProblems.invalid(ChangeResult.Cause.TRANSACTION_TOO_LARGE);
    }
    boolean isLines = BatchReader.isLines(body);
    return service
        .transact(Callers.of(http), options.request(transaction))
        .map(
            outcome ->
                (Outcome.Transacted) OutcomeProblems.definite(outcome, transaction.mayWrite()))
        .map(
            outcome ->
                outcome.isCommitted()
                    ? new BatchWriter(isLines, problems)
                        .all(results(transaction, outcome), http.response())
                    : refusal(transaction, outcome, http.response()));
  }

  private List<Request> parse(Value body, RequestOptions options, RoutingContext http) {
    List<Request> operations = new ArrayList<>();
    for (OperationFields each : reader.operations(body)) {
      try {
        ProblemAnswers.nameKey(http, each.key());
        operations.add(BatchOperation.parseInTransaction(each, options, limits));
      } catch (ProblemException wrong) {
        throw new ProblemException(
            Problem.of(
                wrong.problem().kind(),
                "Operation %d: %s".formatted(operations.size(), wrong.problem().detail())));
      }
    }
    return operations;
  }

  private static List<OperationResult> results(
      OperationList transaction, Outcome.Transacted outcome) {
    return IntStream.range(0, transaction.size())
        .mapToObj(
            i -> OperationResult.of(transaction.operations().get(i), outcome.outcomes().get(i)))
        .toList();
  }

  /// The problem of a transaction whose operations have failed. The first of them gives it its
  /// kind.
  private static Buffer refusal(
      OperationList transaction, Outcome.Transacted outcome, HttpServerResponse response) {
    List<Outcome> outcomes = outcome.outcomes();
    int[] indexes =
        IntStream.range(0, outcomes.size())
            .filter(i -> !(outcomes.get(i) instanceof Outcome.Found))
            .toArray();
    var failed = new JsonArray();
    for (int i : indexes) {
      Request operation = transaction.operations().get(i);
      var result = (OperationResult.Failed) OperationResult.of(operation, outcomes.get(i));
      failed.add(
          new JsonObject()
              .put("index", i)
              .put("key", operation.operation().key().text())
              .mergeIn(result.problem().json(List.of())));
    }
    ProblemKind kind =
        outcomes.get(indexes[0]) instanceof Outcome.Invalid(var cause)
                && cause != ChangeResult.Cause.OUT_OF_BOUNDS
            ? OutcomeProblems.invalid(cause).problem().kind()
            : ProblemKind.PRECONDITION_FAILED;
    String detail =
        "Operation %d on '%s'%s failed, so nothing was written."
            .formatted(
                indexes[0],
                failed.getJsonObject(0).getString("key"),
                indexes.length == 1 ? "" : " and %d more".formatted(indexes.length - 1));
    response.setStatusCode(kind.status()).putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE);
    return Problem.of(kind, detail).json(List.of()).put("failed", failed).toBuffer();
  }
}
