package io.trefoil.api.memory;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.util.concurrent.Future;
import io.trefoil.service.Budget;
import io.vertx.core.http.HttpServerOptions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Closes a connection whose client takes too long to send the head of a request: the request line
/// and the headers. A client that sends one byte now and then is never idle, and could otherwise
/// keep its connection for ever without authenticating (the Slowloris attack).
///
/// In HTTP/1, a head begins with the first byte after the previous request. In HTTP/2, this handler
/// cannot tell from the bytes where a head begins. It checks such a connection every [#MAX_TIME]
/// instead, and closes it if no request has begun or waited for its answer since the last check.
final class HeadTimer extends ChannelInboundHandlerAdapter {

  /// How long a head may take, from its first byte.
  static final Duration MAX_TIME = Duration.ofSeconds(30);

  private final HttpServerOptions options;
  private final Budget.Hold memory;
  private final LongSupplier clock;

  /// Whether what arrives belongs to a request whose head is complete.
  private boolean isBody;

  /// Whether a head has begun and is not complete, and when it began.
  private boolean isHead;

  private long sinceNanos;

  private boolean hasRead;
  private boolean hasHadRequest;

  /// The scheduled check; null if there is none. It is not cancelled when a head is complete, so a
  /// busy connection does not set a timer for each request.
  private Future<?> look;

  /// For HTTP/2: the id of the newest stream at the last check; -1 if a request was waiting for its
  /// answer then.
  private int lastStream;

  /// @param options how long the parts of a head may be
  /// @param memory an empty hold for large heads
  /// @param clock monotonic time in nanoseconds
  HeadTimer(HttpServerOptions options, Budget.Hold memory, LongSupplier clock) {
    this.memory = memory;
    this.options = options;
    this.clock = clock;
  }

  /// A connection has received the head of a request.
  static void headRead(Channel channel) {
    HeadTimer timer = channel.pipeline().get(HeadTimer.class);
    if (timer != null) {
      timer.isBody = true;
      timer.isHead = false;
      if (!timer.hasHadRequest) {
        timer.hasHadRequest = true;
        IdleConnections.add(channel);
      }
    }
  }

  /// Closes an HTTP/1 connection that is between two requests, after its last answer has been sent.
  static void closeIfIdle(Channel channel) {
    HeadTimer timer = channel.pipeline().get(HeadTimer.class);
    if (timer != null
        && !timer.isHead
        && !timer.isBody
        && channel.pipeline().get(HttpRequestDecoder.class) != null
        && !RequestsAhead.isAnswering(channel)) {
      channel.close();
    }
  }

  /// A connection has received a whole request.
  static void requestRead(Channel channel) {
    HeadTimer timer = channel.pipeline().get(HeadTimer.class);
    if (timer != null) {
      timer.isBody = false;
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!hasRead) {
      hasRead = true;
      LimitedDecoder.install(context.pipeline(), options, memory);
    }
    if (!isBody && !isHead) {
      isHead = true;
      sinceNanos = clock.getAsLong();
      if (look == null) {
        lookAfter(MAX_TIME.toNanos(), context);
      }
    }
    context.fireChannelRead(message);
  }

  private void lookAfter(long nanos, ChannelHandlerContext context) {
    look = context.executor().schedule(() -> look(context), nanos, TimeUnit.NANOSECONDS);
  }

  /// Closes the connection if its head is overdue, or schedules the next check. A pipelining client
  /// gets more time while an earlier request is still being answered. A connection without an HTTP
  /// decoder, such as a peer's, has no heads and is left alone.
  private void look(ChannelHandlerContext context) {
    look = null;
    ChannelPipeline pipeline = context.pipeline();
    Http2ConnectionHandler http2 = pipeline.get(Http2ConnectionHandler.class);
    long left = MAX_TIME.toNanos() - (clock.getAsLong() - sinceNanos);
    if (http2 != null) {
      lookAt(http2.connection(), context);
    } else if (isHead && left > 0) {
      lookAfter(left, context);
    } else if (isHead && RequestsAhead.isAnswering(context.channel())) {
      lookAfter(MAX_TIME.toNanos(), context);
    } else if (isHead && pipeline.get(HttpRequestDecoder.class) != null) {
      context.close();
    }
  }

  /// Checks an HTTP/2 connection. It is closed through the channel and not through this handler's
  /// context, so that the HTTP/2 handler sees the close and sends GOAWAY.
  private void lookAt(Http2Connection connection, ChannelHandlerContext context) {
    int before = lastStream;
    lastStream = isAnswering(connection) ? -1 : connection.remote().lastStreamCreated();
    if (lastStream >= 0 && lastStream == before) {
      context.channel().close();
    } else {
      lookAfter(MAX_TIME.toNanos(), context);
    }
  }

  /// Whether a stream still waits for its answer. An answered stream does not count, even if the
  /// client leaves its own side open; otherwise such a stream would keep the connection for ever.
  private static boolean isAnswering(Http2Connection connection) {
    try {
      return connection.forEachActiveStream(stream -> !stream.state().localSideOpen()) != null;
    } catch (Http2Exception e) {
      throw new AssertionError("only the visitor could throw it", e);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    memory.close();
    if (look != null) {
      look.cancel(false);
    }
    context.fireChannelInactive();
  }
}
