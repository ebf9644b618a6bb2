package io.trefoil.api.memory;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.http.HttpServerOptions;

/// Prepares a connection for HTTP/1 when its first decrypted bytes arrive. A node's server has
/// added its handlers by then, and they have read nothing. A server that also takes HTTP/2 without
/// encryption adds them later. Then the decoder stays as it is: it must not change in a request.
final class FirstBytes extends ChannelInboundHandlerAdapter {

  private final HttpServerOptions options;

  private FirstBytes(HttpServerOptions options) {
    this.options = options;
  }

  /// Prepares a connection now, or after its encryption has begun. Connections of peers and of
  /// HTTP/2 have other handlers, and stay as they are.
  ///
  /// @param isUnread whether no bytes have arrived before
  /// @return whether that is decided; otherwise to be called again before the next bytes
  static boolean prepare(ChannelPipeline pipeline, HttpServerOptions options, boolean isUnread) {
    ChannelHandlerContext encryption = pipeline.context(SslHandler.class);
    if (encryption != null) {
      pipeline.addAfter(encryption.name(), null, new FirstBytes(options));
      return true;
    }
    return addTo(pipeline, options, isUnread);
  }

  private static boolean addTo(
      ChannelPipeline pipeline, HttpServerOptions options, boolean isUnread) {
    boolean isHttp1 =
        pipeline.get(UnreadableRequests.SERVER) != null && pipeline.get(HeadTimer.DECODER) != null;
    if (isHttp1 && isUnread) {
      pipeline.replace(HeadTimer.DECODER, HeadTimer.DECODER, new LimitedDecoder(options));
    }
    if (isHttp1) {
      pipeline.addBefore(UnreadableRequests.SERVER, null, new UnreadableRequests());
    }
    return isHttp1;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    addTo(context.pipeline(), options, true);
    context.pipeline().remove(this);
    context.fireChannelRead(message);
  }
}
