package io.trefoil.resp.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.Deque;
import java.util.LinkedList;

/// The replies that a connection has yet to send. They are sent together, and in parts as the
/// client reads them, because Netty copies all that it is given into memory outside the heap.
final class ReplyOutbox {

  static final int PART = 32 << 10;

  private final Channel channel;

  /// Linked, because an array would keep its largest size.
  private final Deque<byte[]> replies = new LinkedList<>();

  /// How much of the first reply is sent.
  private int sent;

  private long bytes;

  ReplyOutbox(Channel channel) {
    this.channel = channel;
  }

  void add(byte[] reply) {
    replies.add(reply);
    bytes += reply.length;
  }

  /// The memory of the replies that are not sent whole.
  long bytes() {
    return bytes;
  }

  /// Sends as much as the connection takes.
  void flush() {
    while (bytes > 0 && channel.isWritable()) {
      ByteBuf part = channel.alloc().ioBuffer((int) Math.min(PART, bytes - sent));
      while (bytes > 0 && part.isWritable()) {
        byte[] first = replies.getFirst();
        int count = Math.min(part.writableBytes(), first.length - sent);
        part.writeBytes(first, sent, count);
        sent += count;
        if (sent == first.length) {
          bytes -= replies.remove().length;
          sent = 0;
        }
      }
      channel.writeAndFlush(part, channel.voidPromise());
    }
  }

  void clear() {
    replies.clear();
    bytes = 0;
  }
}
