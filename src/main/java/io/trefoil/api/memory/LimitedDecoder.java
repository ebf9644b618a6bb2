package io.trefoil.api.memory;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AsciiString;
import io.trefoil.service.Budget;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.impl.VertxHttpRequestDecoder;
import java.util.List;

/// The request decoder of Vert.x, with a limit on the number of headers. A header takes five bytes
/// to send, but more than a hundred bytes of memory, so the limit on the head's size is not enough.
/// A few hundred clients with unfinished heads of tiny headers could exhaust the heap.
///
/// The decoder keeps a buffer as long as its longest line, and a head stays in memory until its
/// request is answered. So a connection pays for its largest head, and is closed if it cannot.
final class LimitedDecoder extends VertxHttpRequestDecoder {

  /// The same default as in Apache and Tomcat.
  private static final int MAX_HEADERS = 100;

  /// So much memory of a head is part of [AddressLimit#HEAVY_BYTES].
  private static final int USUAL_BYTES = 6 << 10;

  private final Budget.Hold memory;
  private long paidBytes = USUAL_BYTES;
  private boolean isInHead;
  private long headBytes;
  private int headers;

  private LimitedDecoder(HttpServerOptions options, Budget.Hold memory) {
    super(options);
    this.memory = memory;
  }

  /// Replaces the decoder of a connection whose first bytes are about to be read. With TLS, Vert.x
  /// adds it after the handshake. Connections of peers and of HTTP/2 have none.
  ///
  /// @param memory an empty hold, which the caller closes with the connection
  static void install(ChannelPipeline pipeline, HttpServerOptions options, Budget.Hold memory) {
    ChannelHandlerContext tls = pipeline.context(SslHandler.class);
    if (tls == null) {
      replace(pipeline, options, memory);
      return;
    }
    pipeline.addAfter(
        tls.name(),
        null,
        new ChannelInboundHandlerAdapter() {
          @Override
          public void channelRead(ChannelHandlerContext context, Object decrypted) {
            replace(pipeline, options, memory);
            pipeline.remove(this);
            context.fireChannelRead(decrypted);
          }
        });
  }

  private static void replace(
      ChannelPipeline pipeline, HttpServerOptions options, Budget.Hold memory) {
    ChannelHandlerContext decoder = pipeline.context(HttpRequestDecoder.class);
    if (decoder != null) {
      pipeline.replace(decoder.name(), decoder.name(), new LimitedDecoder(options, memory));
    }
  }

  /// One call reads a head, or a part of it, and never the body that follows.
  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> output)
      throws Exception {
    int before = input.readableBytes();
    super.decode(context, input, output);
    if (isInHead) {
      isInHead = output.isEmpty();
      headBytes += before - input.readableBytes();
      long bytes = 2 * headBytes + (long) RequestsAhead.HEADER_BYTES * headers;
      if (bytes > paidBytes) {
        paidBytes = bytes;
        if (!memory.count(bytes - USUAL_BYTES)) {
          RequestsAhead.drop(context.channel());
        }
      }
    }
  }

  @Override
  protected HttpMessage createMessage(String[] requestLine) {
    isInHead = true;
    headBytes = 0;
    headers = 0;
    // Otherwise the native executable answers 501, and the jar 400.
    if (!requestLine[2].equals("HTTP/1.1") && !requestLine[2].equals("HTTP/1.0")) {
      throw new IllegalArgumentException("The version of HTTP is unknown.");
    }
    return super.createMessage(requestLine);
  }

  /// Netty calls this for each header, and for each trailer of a chunked body.
  @Override
  protected AsciiString splitHeaderName(byte[] line, int start, int length) {
    headers++;
    if (headers > MAX_HEADERS) {
      throw new TooLongHttpHeaderException("The request has too many headers.");
    }
    if (length == 0) {
      throw new IllegalArgumentException("A header has no name.");
    }
    return super.splitHeaderName(line, start, length);
  }
}
