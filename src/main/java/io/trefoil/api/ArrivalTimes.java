package io.trefoil.api;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpRequest;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.impl.ConnectionBase;

/// Notes when the requests of an HTTP/1 connection are read. Vert.x passes a pipelined request on
/// only after the earlier ones are answered, when it would no longer seem to have waited for a
/// frozen process.
final class ArrivalTimes extends ChannelInboundHandlerAdapter {

  /// The result of decoding is the only part of a request that can carry more than what was sent.
  private static final class Arrival extends DecoderResult {
    private final long nanos = System.nanoTime();

    Arrival() {
      super(SIGNAL_SUCCESS);
    }
  }

  /// When the head of a request was read, by `System.nanoTime`. The first request of a connection,
  /// and all of HTTP/2, are passed on at once.
  static long of(HttpServerRequest request) {
    if (request.decoderResult() instanceof Arrival arrival) {
      return arrival.nanos;
    }
    ChannelHandlerContext server = ((ConnectionBase) request.connection()).channelHandlerContext();
    if (request.version() != HttpVersion.HTTP_2
        && !server.isRemoved()
        && server.pipeline().get(ArrivalTimes.class) == null) {
      server.pipeline().addBefore(server.name(), null, new ArrivalTimes());
    }
    return System.nanoTime();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof HttpRequest request && request.decoderResult().isSuccess()) {
      request.setDecoderResult(new Arrival());
    }
    context.fireChannelRead(message);
  }
}
