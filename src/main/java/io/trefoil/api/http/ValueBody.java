package io.trefoil.api.http;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.trefoil.api.access.Callers;
import io.trefoil.core.model.Value;
import io.trefoil.service.Budget;
import io.trefoil.service.BulkyRequest;
import io.trefoil.service.ClientMemory;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.Context;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/// Reads a value from the body of a request. The memory for it grows with the bytes that have
/// arrived, not with the length that a client announces. A body that is refused is answered
/// immediately. The rest of it is read and discarded, so that the client gets the answer and the
/// connection can be used again.
public final class ValueBody {

  private static final int MAX_CONTENT_TYPE_LENGTH = 255;

  /// The memory of a value that has begun to arrive. It also stands for the memory of the request
  /// itself.
  private static final int FIRST_BYTES = ClientMemory.SMALL_BYTES;

  /// The assumed size of a body without a Content-Length, until it is read.
  private static final int UNANNOUNCED_BYTES = 100 << 10;

  private static final String READ_LATER = "trefoil.read-later";

  private final HttpServerRequest request;
  private final int limit;
  private final String contentType;
  private final Budget.Hold upload;
  private final UniEmitter<? super Value> emitter;
  private final int mostBytes;
  private byte[] bytes = {};
  private int length;
  private boolean over;
  private Runnable atEnd = () -> {};

  private ValueBody(
      HttpServerRequest request,
      int limit,
      String contentType,
      Budget.Hold upload,
      UniEmitter<? super Value> emitter) {
    this.request = request;
    this.limit = limit;
    this.contentType = contentType;
    this.upload = upload;
    this.emitter = emitter;
    long announced = contentLength(request.headers());
    this.mostBytes = announced < 0 ? limit : (int) announced;
  }

  /// Reads the value of an authenticated request, and works with it. The value counts against its
  /// client's memory until the work has ended.
  public static <T> Uni<T> use(
      RoutingContext http, KeyService service, int limit, Function<Value, Uni<? extends T>> work) {
    return service.upload(
        Callers.of(http),
        memory -> read(http.request(), limit, memory, ClientMemory.UPLOAD_TIME).flatMap(work));
  }

  /// Like [#use], for a batch or a large value. While the node has a backlog of these, the request
  /// waits unread for its turn, and may be refused as overloaded.
  ///
  /// @param timeoutMillis the timeout of the request's operations
  public static <T> Uni<T> useInTurn(
      RoutingContext http,
      KeyService service,
      int limit,
      long timeoutMillis,
      Function<Value, Uni<? extends T>> work) {
    HttpServerRequest request = http.request();
    checkHead(request.headers(), limit);
    long length = contentLength(request.headers());
    Runnable discard =
        () -> {
          if (!request.isEnded()) {
            request.handler(_ -> {}).resume();
          }
        };
    var bulky =
        new BulkyRequest(length < 0 ? UNANNOUNCED_BYTES : (int) length, timeoutMillis, discard);
    http.put(READ_LATER, true);
    return service
        .<T>upload(
            Callers.of(http),
            bulky,
            memory -> read(request, limit, memory, ClientMemory.UPLOAD_TIME).flatMap(work))
        .onFailure()
        .invoke(discard);
  }

  /// Whether [#useInTurn] has taken over the request. It must then stay paused until its turn,
  /// because bytes that arrive without a reader are dropped.
  public static boolean isReadLater(RoutingContext http) {
    return http.get(READ_LATER) != null;
  }

  /// Whether a request announces a large body. One without a Content-Length is usually small.
  public static boolean isLarge(HttpServerRequest request) {
    return contentLength(request.headers()) > ClientMemory.SMALL_BYTES;
  }

  /// Whether a body is worth refusing before it is read: it may be large, or its client waits to be
  /// told to send it.
  public static boolean isCostly(HttpServerRequest request) {
    long length = contentLength(request.headers());
    return length < 0 || length > FIRST_BYTES || request.headers().contains(HttpHeaders.EXPECT);
  }

  /// Reads the value of a request. Call it on the request's event loop, before anything was read.
  ///
  /// @param limit the most bytes a value may have
  /// @param upload gives the memory; the caller closes it when the request is answered
  /// @param time how long the client may take
  /// @throws ProblemException if the headers are wrong; the Uni fails with one if the body is too
  ///   large, ends early or takes too long, or if there is no memory for it
  static Uni<Value> read(HttpServerRequest request, int limit, Budget.Hold upload, Duration time) {
    String contentType = checkHead(request.headers(), limit);
    return Uni.createFrom()
        .emitter(
            emitter -> new ValueBody(request, limit, contentType, upload, emitter).start(time));
  }

  /// Refuses a request by its headers, and otherwise returns the media type of its value.
  private static String checkHead(MultiMap headers, int limit) {
    String contentType = contentTypeOf(headers);
    if (contentLength(headers) > limit) {
      throw bodyTooLarge(limit);
    }
    return contentType;
  }

  /// Most values arrive in the same iteration of the event loop as the head of their request, and
  /// need no timer.
  private void start(Duration time) {
    if (request.isEnded()) {
      finish();
      return;
    }
    request.handler(this::append);
    request.endHandler(_ -> finish());
    request.exceptionHandler(_ -> refuse(endedEarly()));
    if (request.version() != HttpVersion.HTTP_1_0
        && "100-continue".equalsIgnoreCase(request.getHeader(HttpHeaders.EXPECT))) {
      request.response().writeContinue();
    }
    request.resume();
    Context context = Vertx.currentContext();
    context.runOnContext(_ -> awaitRest(context, time));
  }

  private void awaitRest(Context context, Duration time) {
    if (!over) {
      Vertx vertx = context.owner();
      long timer = vertx.setTimer(time.toMillis(), _ -> refuse(tooSlow(time)));
      atEnd = () -> vertx.cancelTimer(timer);
    }
  }

  private void end() {
    over = true;
    atEnd.run();
  }

  private void append(Buffer chunk) {
    int newLength = length + chunk.length();
    if (over) {
      return;
    }
    if (newLength > limit) {
      refuse(bodyTooLarge(limit));
      return;
    }
    try {
      if (newLength > bytes.length) {
        grow(newLength);
      }
      chunk.getBytes(bytes, length);
      length = newLength;
    } catch (ProblemException full) {
      refuse(full);
    }
  }

  private void refuse(ProblemException reason) {
    if (!over) {
      end();
      bytes = new byte[0];
      emitter.fail(reason);
    }
  }

  private void grow(int needed) {
    int doubled = Math.max(Math.max(FIRST_BYTES, needed), 2 * bytes.length);
    int size = Math.min(mostBytes, doubled);
    upload.grow(Math.max(size, FIRST_BYTES) - bytes.length);
    bytes = Arrays.copyOf(bytes, size);
  }

  /// A value must never be stored in part, however the bytes were lost.
  private void finish() {
    if (length < contentLength(request.headers())) {
      refuse(endedEarly());
    } else if (!over) {
      end();
      byte[] exact = bytes.length == length ? bytes : Arrays.copyOf(bytes, length);
      emitter.complete(new Value(exact, contentType));
    }
  }

  /// The Content-Length; -1 without one. The HTTP decoder has already checked that it is a number.
  private static long contentLength(MultiMap headers) {
    String text = headers.get(HttpHeaders.CONTENT_LENGTH);
    return text == null ? -1 : Long.parseLong(text);
  }

  private static String contentTypeOf(MultiMap headers) {
    String encoding = String.join(", ", headers.getAll(HttpHeaders.CONTENT_ENCODING));
    if (!encoding.isEmpty() && !encoding.equalsIgnoreCase("identity")) {
      throw new ProblemException(
          Problem.of(
              ProblemKind.UNSUPPORTED_MEDIA_TYPE,
              ("The Content-Encoding '%s' would not be stored with the value;"
                      + " send the bytes without it.")
                  .formatted(encoding)));
    }
    List<String> types = headers.getAll(HttpHeaders.CONTENT_TYPE);
    if (types.size() > 1) {
      throw ProblemException.badRequest(
          "The header Content-Type is given " + types.size() + " times.");
    }
    return types.isEmpty() || types.getFirst().isBlank()
        ? Value.OCTETS
        : requireMediaType("The header Content-Type", types.getFirst());
  }

  /// Checks the media type of a value, which later becomes a header.
  ///
  /// @param source where it comes from, for the error
  /// @throws ProblemException if no client could read it
  public static String requireMediaType(String source, String type) {
    for (int i = 0; i < type.length(); i++) {
      char c = type.charAt(i);
      if (c < ' ' && c != '\t' || c == 0x7f) {
        throw ProblemException.badRequest(source + " has a control character.");
      }
      if (c > 0x7f) {
        throw ProblemException.badRequest(
            source
                + " has characters outside ASCII, which clients read differently;"
                + " write a parameter as name*=UTF-8''%C3%A9 (RFC 8187).");
      }
    }
    if (type.length() > MAX_CONTENT_TYPE_LENGTH) {
      throw ProblemException.badRequest(
          "%s has %d characters; it can have %d at most."
              .formatted(source, type.length(), MAX_CONTENT_TYPE_LENGTH));
    }
    return type;
  }

  /// The problem of a value that is too large.
  ///
  /// @param limit the most bytes a value may have
  public static ProblemException tooLarge(int limit) {
    return new ProblemException(
        Problem.of(
            ProblemKind.VALUE_TOO_LARGE,
            "The value has more than " + limit + " bytes, which is the limit of this store."));
  }

  /// The body may be a value, a batch or a transaction, and each has its own limit.
  private static ProblemException bodyTooLarge(int limit) {
    return new ProblemException(
        Problem.of(
            ProblemKind.VALUE_TOO_LARGE,
            "The body has more than " + limit + " bytes, which is the limit for this request."));
  }

  private static ProblemException tooSlow(Duration time) {
    return new ProblemException(
        Problem.of(
            ProblemKind.REQUEST_TIMEOUT,
            "The value did not arrive within %d s; nothing was stored."
                .formatted(time.toSeconds())));
  }

  private static ProblemException endedEarly() {
    return ProblemException.badRequest(
        "The connection ended before the whole value arrived; nothing was stored.");
  }
}
