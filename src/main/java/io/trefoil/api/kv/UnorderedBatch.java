package io.trefoil.api.kv;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.memory.UnreadAnswers;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.settings.LimitSettings;
import io.trefoil.service.Caller;
import io.trefoil.service.ClientMemory;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/// A batch of independent operations that only share a request. Each is treated as if it had come
/// alone: it has its own rights, rate limit, timeout, metrics and log entries. Its outcome is sent
/// as soon as it is known, so a slow key holds up no other one. The outcomes of one iteration of
/// the event loop leave in one write.
///
/// The request and its answer are small, so it waits neither in the `Intake` nor for memory.
final class UnorderedBatch {
  static final int MAX_OPERATIONS = 100;
  static final int MAX_BYTES = 128 << 10;

  /// The most bytes of all values in the answer.
  private static final int MAX_READ_BYTES = 256 << 10;

  /// About the memory of an operation that waits, without its value.
  private static final int OPERATION_BYTES = 1 << 10;

  private static final OperationResult READ_ALONE =
      new OperationResult.Failed(
          Problem.of(
              ProblemKind.VALUE_TOO_LARGE,
              "The answer to this unordered batch has no room for the value. Read the key with a"
                  + " request of its own."));

  private final RoutingContext http;
  private final Caller caller;
  private final KeyService service;
  private final ProblemAnswers problems;
  private final UnreadAnswers unreadAnswers;
  private final BatchWriter writer;
  private final Context context = Vertx.currentContext();
  private final List<Cancellable> started = new ArrayList<>();

  /// Takes the last part of the answer. Null until the operations begin.
  private UniEmitter<? super Buffer> end;

  private int unanswered;
  private long readBytes;
  private boolean isFlushDue;

  UnorderedBatch(
      RoutingContext http,
      KeyService service,
      ProblemAnswers problems,
      UnreadAnswers unreadAnswers,
      BatchWriter writer) {
    this.http = http;
    this.caller = Callers.of(http);
    this.service = service;
    this.problems = problems;
    this.unreadAnswers = unreadAnswers;
    this.writer = writer;
  }

  /// The last part of the answer, or all of it if the outcomes came together. If the result is
  /// cancelled, operations that still wait are not begun.
  Uni<Buffer> run(List<OperationFields> operations, LimitSettings limits) {
    RequestOptions options = RequestOptions.of(http.request().headers());
    return service.upload(
        caller,
        memory ->
            Uni.createFrom()
                .<Buffer>emitter(
                    last -> {
                      memory.grow((long) OPERATION_BYTES * operations.size());
                      end = last;
                      unanswered = operations.size();
                      writer.describe(http.response());
                      for (int i = 0; i < operations.size(); i++) {
                        start(i, operations.get(i), options, limits);
                      }
                    })
                .onCancellation()
                .invoke(() -> started.forEach(Cancellable::cancel)));
  }

  private void start(
      int index, OperationFields fields, RequestOptions options, LimitSettings limits) {
    String method = fields.literal("method").orElse("");
    String key = fields.key();
    Caller own = caller.doing(() -> method + " " + KeyValueRoute.ROOT + "/" + key);
    try {
      Request request = BatchOperation.parse(fields, options, limits);
      started.add(
          KeyValueRoute.execute(service, own, http, request)
              .subscribe()
              .with(
                  outcome -> ended(index, method, key, OperationResult.of(request, outcome)),
                  failure -> failed(index, method, key, failure)));
    } catch (RuntimeException failure) {
      failed(index, method, key, failure);
    }
  }

  /// Ends an operation that was refused or has thrown. It counts as a request that ends at once.
  private void failed(int index, String method, String key, Throwable failure) {
    service.traffic().begin(caller, () -> key.isEmpty() ? BatchRoute.UNORDERED_PATH : key).run();
    Problem problem =
        failure instanceof ProblemException refusal
            ? refusal.problem()
            : problems.problemOf(http, failure);
    ended(index, method, key, new OperationResult.Failed(problem));
  }

  private void ended(int index, String method, String key, OperationResult result) {
    if (result instanceof OperationResult.Failed(Problem problem)) {
      String request = method + " " + KeyValueRoute.ROOT;
      service.traffic().refused(caller, request, key, new ProblemException(problem));
      problems.namesOf(problem.missing()).subscribe().with(_ -> write(index, result));
    } else {
      boolean fits = !(result instanceof OperationResult.Read(Record found)) || admit(found);
      write(index, fits ? result : READ_ALONE);
    }
  }

  /// Whether the answer has room for a value. If [UnreadAnswers] found none, it would close the
  /// connection, and leave the writes of the batch in doubt.
  private boolean admit(Record found) {
    long total = readBytes + found.valueBytes();
    boolean fits =
        found.valueBytes() <= ClientMemory.SMALL_BYTES
            && total <= MAX_READ_BYTES
            && service.hasRoomForAnswer(caller, total);
    readBytes = fits ? total : readBytes;
    return fits;
  }

  private void write(int index, OperationResult result) {
    Check.that(unanswered > 0, "each operation has one outcome");
    writer.add(result, OptionalInt.of(index));
    if (--unanswered == 0) {
      end.complete(writer.end());
    } else if (!isFlushDue) {
      isFlushDue = true;
      context.runOnContext(_ -> flush());
    }
  }

  private void flush() {
    isFlushDue = false;
    HttpServerResponse response = http.response();
    if (unanswered > 0 && !response.closed()) {
      Buffer part = writer.take();
      if (!response.headWritten()) {
        response.setChunked(true);
      }
      unreadAnswers.sending(
          http.request(),
          caller.client(),
          part.length(),
          response.write(part),
          UnreadAnswers.DOWNLOAD_TIME);
    }
  }
}
