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
import io.vertx.core.http.HttpServerOptions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Closes a connection whose client takes too long for the head of a request. A client that sends a
/// byte now and then could otherwise keep its connection for ever.
///
/// In HTTP/2 the bytes do not show where a head begins. So such a connection is closed when no
/// request has begun or waited for its answer between two looks.
final class HeadTimer extends ChannelInboundHandlerAdapter {

  /// How long a head may take, from its first byte.
  static final Duration MAX_TIME = Duration.ofSeconds(30);

  private final HttpServerOptions options;
  private final LongSupplier clock;

  /// Whether what arrives belongs to a request whose head is complete.
  private boolean isBody;

  /// Whether a head has begun and is not complete, and when it began.
  private boolean isHead;

  private long sinceNanos;

  private boolean hasRead;

  /// The next look at the head; null if none is planned. One look serves many requests.
  private Future<?> look;

  /// HTTP/2: the newest request at the last look; -1 if one waited for its answer then.
  private int lastStream;

  /// @param options how long the parts of a head may be
  /// @param clock monotonic time in nanoseconds
  HeadTimer(HttpServerOptions options, LongSupplier clock) {
    this.options = options;
    this.clock = clock;
  }

  /// A connection has received the head of a request.
  static void headRead(Channel channel) {
    HeadTimer timer = channel.pipeline().get(HeadTimer.class);
    if (timer != null) {
      timer.isBody = true;
      timer.isHead = false;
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
      LimitedDecoder.install(context.pipeline(), options);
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

  /// Peers have connections without heads, and limits of their own. While an answer is on its way,
  /// the client has time.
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

  /// The whole channel is closed, so that the client gets GOAWAY.
  private void lookAt(Http2Connection connection, ChannelHandlerContext context) {
    int before = lastStream;
    lastStream = isAnswering(connection) ? -1 : connection.remote().lastStreamCreated();
    if (lastStream >= 0 && lastStream == before) {
      context.channel().close();
    } else {
      lookAfter(MAX_TIME.toNanos(), context);
    }
  }

  /// A request that is answered does not count, even if its client never ends it.
  private static boolean isAnswering(Http2Connection connection) {
    try {
      return connection.forEachActiveStream(stream -> !stream.state().localSideOpen()) != null;
    } catch (Http2Exception e) {
      throw new AssertionError("only the visitor could throw it", e);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (look != null) {
      look.cancel(false);
    }
    context.fireChannelInactive();
  }
}
