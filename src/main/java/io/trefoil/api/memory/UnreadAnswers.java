package io.trefoil.api.memory;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.trefoil.api.problem.Problem;
import io.trefoil.api.problem.ProblemException;
import io.trefoil.api.problem.ProblemKind;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.impl.ConnectionBase;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Limits the memory of answers that clients do not read. Without this, some hundred clients that
/// ask for large values and read nothing could stop a node.
@Singleton
public final class UnreadAnswers {

  /// All answers together may use this share of the heap.
  private static final int HEAP_SHARE = 8;

  /// Answers of which less is unread are not given up: that would free little.
  private static final int WORTH_GIVING_UP = 64 << 10;

  /// For this long a client may read slowly, even if the memory is used up.
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /// After at most this many answers, those that clients have read are found and forgotten.
  private static final int COUNTED_TOGETHER = 1_000;

  private final long mostBytes;
  private final LongSupplier nanos;
  private final AtomicLong requestsAhead = new AtomicLong();

  /// The answers that may be unread, the oldest first, by connection or stream.
  private final Map<Object, UnreadAnswer> answers = new LinkedHashMap<>();

  /// An upper bound for the size of all unread answers. When it reaches the limit, their real size
  /// is counted.
  private long bytes;

  /// An answer on its way.
  ///
  /// @param unread tells how many bytes its client has not read
  /// @param giveUp ends its connection or stream
  private record UnreadAnswer(long sentNanos, LongSupplier unread, Runnable giveUp) {

    boolean isSlow(long nowNanos) {
      return nowNanos - sentNanos > PATIENCE.toNanos();
    }
  }

  /// A limit that fits to this process.
  @Inject
  UnreadAnswers() {
    this(Runtime.getRuntime().maxMemory() / HEAP_SHARE, System::nanoTime);
  }

  /// @param mostBytes the size that all unread answers together may have
  /// @param nanos monotonic time
  UnreadAnswers(long mostBytes, LongSupplier nanos) {
    this.nanos = nanos;
    this.mostBytes = mostBytes;
  }

  /// A request has arrived: its connection is watched from now on.
  public void received(HttpServerRequest request) {
    if (!isHttp2(request)) {
      AnswerParts.use(channel(request));
      RequestsAhead.count(channel(request), requestsAhead, mostBytes);
    }
  }

  /// Goes on with a request as soon as the earlier answers on its connection are read: a client can
  /// send many requests at once. HTTP/2 has limits of its own for that. Quarkus has paused the
  /// request, until something reads its body.
  public void await(HttpServerRequest request, Runnable then) {
    if (isHttp2(request)) {
      then.run();
      return;
    }
    AnswerParts.flush(channel(request));
    if (!request.response().writeQueueFull()) {
      then.run();
      return;
    }
    request
        .response()
        .drainHandler(
            _ -> {
              request.response().drainHandler(null);
              then.run();
            });
  }

  /// Refuses to make another large answer if too many bytes are unread.
  ///
  /// @throws ProblemException if that is so, although all slow answers were given up
  public void checkRoom() {
    if (!makeRoom()) {
      throw new ProblemException(
          Problem.of(
              ProblemKind.OVERLOADED,
              "Clients have not read %d bytes of this node's answers.".formatted(mostBytes)));
    }
  }

  /// Gives up slow answers if too many bytes are unread.
  ///
  /// @return whether there is room for another answer
  private synchronized boolean makeRoom() {
    if (bytes > mostBytes) {
      answers.values().removeIf(answer -> answer.unread().getAsLong() == 0);
      bytes = answers.values().stream().mapToLong(answer -> answer.unread().getAsLong()).sum();
      giveUpSlow();
    }
    return bytes <= mostBytes;
  }

  /// An answer was written. If too many bytes are not read, the oldest answers are given up.
  public void written(HttpServerRequest request) {
    HttpServerResponse response = request.response();
    Channel channel = channel(request);
    long now = nanos.getAsLong();
    if (isHttp2(request)) {
      int stream = response.streamId();
      StreamAnswer unread = new StreamAnswer(response.bytesWritten());
      channel.eventLoop().execute(() -> unread.find(channel, stream));
      add(
          response,
          new UnreadAnswer(now, unread, () -> reset(channel, stream)),
          response.bytesWritten());
    } else {
      LongSupplier unread = () -> AnswerParts.unread(channel);
      add(
          channel,
          new UnreadAnswer(now, unread, () -> AnswerParts.giveUp(channel)),
          response.bytesWritten());
    }
  }

  /// A stream of events has stopped until its client reads.
  ///
  /// @param size about the memory that it needs meanwhile, in bytes
  /// @param waits whether the client still has to read; asked on any thread
  public void waiting(HttpServerRequest request, long size, BooleanSupplier waits) {
    HttpServerResponse response = request.response();
    Channel channel = channel(request);
    int stream = response.streamId();
    Runnable giveUp =
        isHttp2(request) ? () -> reset(channel, stream) : () -> AnswerParts.giveUp(channel);
    LongSupplier unread = () -> waits.getAsBoolean() ? size : 0;
    add(response, new UnreadAnswer(nanos.getAsLong(), unread, giveUp), size);
  }

  private synchronized void add(Object key, UnreadAnswer answer, long size) {
    answers.remove(key);
    answers.put(key, answer);
    bytes += Math.max(size, mostBytes / COUNTED_TOGETHER);
    makeRoom();
  }

  private void giveUpSlow() {
    long now = nanos.getAsLong();
    Iterator<UnreadAnswer> oldest = answers.values().iterator();
    while (bytes > mostBytes && oldest.hasNext()) {
      UnreadAnswer answer = oldest.next();
      if (!answer.isSlow(now)) {
        return;
      }
      long unread = answer.unread().getAsLong();
      if (unread >= WORTH_GIVING_UP) {
        bytes -= unread;
        oldest.remove();
        answer.giveUp().run();
      }
    }
  }

  /// Ends a stream of HTTP/2. Vert.x does not do that when the whole answer is written.
  private static void reset(Channel channel, int stream) {
    ChannelHandlerContext context = channel.pipeline().context(Http2ConnectionHandler.class);
    if (context != null) {
      var connection = (Http2ConnectionHandler) context.handler();
      long reason = Http2Error.ENHANCE_YOUR_CALM.code();
      context
          .executor()
          .execute(
              () -> {
                connection.resetStream(context, stream, reason, context.newPromise());
                context.flush();
              });
    }
  }

  private static boolean isHttp2(HttpServerRequest request) {
    return request.version() == HttpVersion.HTTP_2;
  }

  private static Channel channel(HttpServerRequest request) {
    return ((ConnectionBase) request.connection()).channel();
  }
}
