package io.trefoil.api.memory;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AttributeKey;
import io.trefoil.service.Budget;
import io.trefoil.service.ClientMemory;
import io.trefoil.service.ClientNetwork;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Counts each HTTP answer in the [ClientMemory] until it has been handed to the operating system.
/// A client that sends requests and never reads would otherwise fill the node's memory with
/// answers. If an answer is not read in time, or its [Budget] has no room for it, this class resets
/// its HTTP/2 stream or closes its connection.
@Singleton
public final class UnreadAnswers {

  /// How long a client may take to read an answer, or one part of a streamed listing.
  public static final Duration DOWNLOAD_TIME = Duration.ofSeconds(60);

  /// The bytes counted for a static file until it is written.
  private static final int FILE_BYTES = 64 << 10;

  /// About the memory of an answer without its body.
  private static final int HEAD_BYTES = 2 << 10;

  private static final AttributeKey<Streams> STREAMS = AttributeKey.valueOf("trefoil.streams");

  private final ClientMemory memory;
  private final Duration downloadTime;

  /// The unread answers of an HTTP/2 connection.
  private static final class Streams extends Http2ConnectionAdapter {
    private final Map<Integer, Promise<Void>> sent = new HashMap<>();

    @Override
    public void onStreamClosed(Http2Stream stream) {
      Optional.ofNullable(sent.remove(stream.id())).ifPresent(Promise::complete);
    }
  }

  @Inject
  UnreadAnswers(ClientMemory memory) {
    this(memory, DOWNLOAD_TIME);
  }

  UnreadAnswers(ClientMemory memory, Duration downloadTime) {
    this.memory = memory;
    this.downloadTime = downloadTime;
  }

  /// Call this for each request. On the first request of an HTTP/1 connection, it installs
  /// [AnswerParts] and [RequestsAhead].
  ///
  /// @throws java.util.NoSuchElementException if Vert.x has other handlers than expected
  public void received(HttpServerRequest request) {
    Channel channel = channel(request);
    if (!isHttp2(request)
        && channel.isActive()
        && channel.pipeline().get(RequestsAhead.class) == null) {
      AnswerParts.install(channel.pipeline());
      RequestsAhead.install(channel, memory.unauthenticated(), networkOf(request));
    }
  }

  /// Call this when the client of a request is known; see [RequestsAhead].
  public void authenticated(HttpServerRequest request, String client) {
    Channel channel = channel(request);
    if (channel.eventLoop().inEventLoop()) {
      RequestsAhead.authenticated(channel, memory.requests(), client);
    } else {
      channel.eventLoop().execute(() -> authenticated(request, client));
    }
  }

  /// Runs `then` as soon as the connection's write queue has room. So a pipelining HTTP/1 client
  /// that does not read cannot make the node produce more answers. HTTP/2 requests do not wait,
  /// because that protocol limits its concurrent streams.
  public void await(HttpServerRequest request, Runnable then) {
    HttpServerResponse response = request.response();
    if (isHttp2(request) || !response.writeQueueFull()) {
      then.run();
    } else {
      response.drainHandler(
          _ -> {
            response.drainHandler(null);
            then.run();
          });
    }
  }

  /// Counts a request for a static file until it is answered.
  ///
  /// @throws ProblemException if its client has left too many files unread
  public void admitFile(RoutingContext http) {
    if (!http.response().closed()) {
      Budget.Hold hold = memory.unauthenticated().take(networkOf(http.request()), FILE_BYTES);
      http.addEndHandler(_ -> hold.close());
    }
  }

  /// Counts a request of HTTP/2 until it is answered, because a connection pays for only one.
  ///
  /// @throws ProblemException if its client has too many open
  public void admitStream(RoutingContext http, String client) {
    HttpServerRequest request = http.request();
    if (isHttp2(request) && !http.response().closed()) {
      Budget.Hold hold =
          memory.connections().take(client, RequestsAhead.sizeOf(request.uri(), request.headers()));
      http.addEndHandler(_ -> hold.close());
    }
  }

  /// Counts one part of a streamed answer, which has just been written.
  ///
  /// @param sent completes when the part has been sent
  /// @param time how long the client may take to read it
  public void sending(
      HttpServerRequest request, String client, long bytes, Future<Void> sent, Duration time) {
    count(request, memory.answers().open(client), bytes, sent, time);
  }

  /// Counts a complete answer, which has just been written. To keep the usual case cheap, a small
  /// HTTP/1 answer is not counted unless unsent data has piled up on its connection.
  ///
  /// @param client empty if the request was not authenticated
  public void written(HttpServerRequest request, Optional<String> client) {
    HttpServerResponse response = request.response();
    Channel channel = channel(request);
    long bytes = response.isChunked() ? 0 : response.bytesWritten();
    if (!isHttp2(request) && Math.max(bytes, pendingBytes(channel)) <= ClientMemory.SMALL_BYTES) {
      return;
    }
    Budget budget = client.isPresent() ? memory.answers() : memory.unauthenticated();
    Budget.Hold hold = budget.open(client.orElseGet(() -> networkOf(request)));
    Promise<Void> sent = Promise.promise();
    // The stream of an unread answer still refers to its request, whose own hold has ended.
    long held = bytes + HEAD_BYTES + request.bytesRead();
    Runnable count = () -> count(request, hold, held, sent.future(), downloadTime);
    if (isHttp2(request)) {
      channel.eventLoop().execute(() -> whenClosed(channel, response.streamId(), sent));
    } else {
      ChannelPromise flushed = channel.newPromise().addListener(_ -> sent.complete());
      // Not ConnectionBase.flush: after a call from another thread, Vert.x never flushes again.
      ((ConnectionBase) request.connection()).writeToChannel(Unpooled.EMPTY_BUFFER, flushed);
      channel.flush();
    }
    // Count a large answer now, so that the check for the next answer already sees it. Others have
    // usually been sent by the next task.
    if (bytes > ClientMemory.SMALL_BYTES && channel.eventLoop().inEventLoop()) {
      count.run();
    } else {
      channel.eventLoop().execute(count);
    }
  }

  /// Holds the memory of an answer until it is sent, but not for longer than `time`.
  private static void count(
      HttpServerRequest request, Budget.Hold hold, long bytes, Future<Void> sent, Duration time) {
    if (sent.isComplete()) {
      return;
    }
    long millis = hold.count(bytes) ? time.toMillis() : 0;
    var timer =
        channel(request).eventLoop().schedule(cutOff(request), millis, TimeUnit.MILLISECONDS);
    sent.onComplete(
        _ -> {
          timer.cancel(false);
          hold.close();
        });
  }

  private static long pendingBytes(Channel channel) {
    ChannelOutboundBuffer sending = channel.unsafe().outboundBuffer();
    return sending == null ? 0 : sending.totalPendingWriteBytes();
  }

  private static void whenClosed(Channel channel, int stream, Promise<Void> sent) {
    Http2ConnectionHandler handler = channel.pipeline().get(Http2ConnectionHandler.class);
    if (!channel.isActive() || handler.connection().stream(stream) == null) {
      sent.complete();
      return;
    }
    if (!channel.hasAttr(STREAMS)) {
      channel.attr(STREAMS).set(new Streams());
      handler.connection().addListener(channel.attr(STREAMS).get());
    }
    channel.attr(STREAMS).get().sent.put(stream, sent);
  }

  /// The action that gives up an answer. It discards the unsent data, whereas a close through
  /// Vert.x would wait until that is sent. In HTTP/2 only this stream is reset, unless the whole
  /// connection is stalled.
  private static Runnable cutOff(HttpServerRequest request) {
    Channel channel = channel(request);
    int stream = request.response().streamId();
    return () -> {
      ChannelHandlerContext http2 = channel.pipeline().context(Http2ConnectionHandler.class);
      if (http2 != null && channel.isWritable()) {
        ((Http2ConnectionHandler) http2.handler())
            .resetStream(http2, stream, Http2Error.ENHANCE_YOUR_CALM.code(), http2.newPromise());
        http2.flush();
      } else {
        RequestsAhead.drop(channel);
      }
    };
  }

  private static String networkOf(HttpServerRequest request) {
    return ClientNetwork.of(request.remoteAddress());
  }

  private static boolean isHttp2(HttpServerRequest request) {
    return request.version() == HttpVersion.HTTP_2;
  }

  private static Channel channel(HttpServerRequest request) {
    return ((ConnectionBase) request.connection()).channel();
  }
}
