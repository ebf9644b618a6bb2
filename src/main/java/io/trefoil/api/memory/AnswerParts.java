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

/// Sends large HTTP/1 answers in parts, each only when the connection can take more. Netty copies
/// everything that it is given into direct memory at once. Large answers to slow clients would use
/// up that memory, and the event loops would then block.
final class AnswerParts extends ChannelOutboundHandlerAdapter {

  private static final int PART = 32 << 10;

  /// The handler of Vert.x that turns answers into bytes.
  private static final String ENCODER = "httpEncoder";

  /// The handler that sends parts. A connection gets it with its first large answer.
  private static final String SENDER = "partSender";

  private AnswerParts() {}

  /// Adds the handler to a connection.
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

  /// The parts of one answer. Each part resets the idle timer. Netty otherwise sees progress only
  /// when the whole answer is sent, and would close the connection of a slow client that is still
  /// reading.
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
