package io.trefoil.api.memory;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufInputStream;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.stream.ChunkedStream;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.handler.timeout.IdleStateHandler;

/// Sends the large answers of an HTTP/1 connection in parts, each when the client has read the
/// parts before it. Netty copies everything that it is given at once into memory outside the heap,
/// and its threads stand still when that is used up.
final class AnswerParts extends ChannelOutboundHandlerAdapter {

  private static final int PART = 32 << 10;

  /// The handler of Vert.x that turns answers into bytes.
  private static final String ENCODER = "httpEncoder";

  /// The handler that sends parts. A connection gets it with its first large answer.
  private static final String SENDER = "partSender";

  private AnswerParts() {}

  /// Has the large answers of a connection sent in parts from now on.
  static void install(ChannelPipeline pipeline) {
    pipeline.addBefore(ENCODER, null, new AnswerParts());
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (message instanceof ByteBuf bytes && bytes.readableBytes() > PART) {
      if (context.pipeline().get(SENDER) == null) {
        context.pipeline().addBefore(context.name(), SENDER, new ChunkedWriteHandler());
      }
      context.write(new Parts(bytes, context.pipeline()), promise.unvoid());
    } else {
      context.write(message, promise);
    }
  }

  /// The parts of one answer. Each one shows that the client reads: otherwise the connection would
  /// count as idle until the whole answer is sent, and be closed.
  private static final class Parts extends ChunkedStream {

    private final ChannelPipeline pipeline;

    Parts(ByteBuf answer, ChannelPipeline pipeline) {
      super(new ByteBufInputStream(answer, true), PART);
      this.pipeline = pipeline;
    }

    @Override
    public ByteBuf readChunk(ByteBufAllocator allocator) throws Exception {
      IdleStateHandler idle = pipeline.get(IdleStateHandler.class);
      if (idle != null) {
        idle.resetWriteTimeout();
      }
      return super.readChunk(allocator);
    }
  }
}
