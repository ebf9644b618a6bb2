package io.trefoil.resp.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.trefoil.resp.channel.HeldMessage;
import java.util.Deque;
import java.util.LinkedList;

/// The replies that a connection has yet to send. They are sent together, and in parts as the
/// client reads them, because Netty copies all that it is given into memory outside the heap.
final class ReplyOutbox {

  static final int PART = 32 << 10;

  private static final byte[] LINE_END = {'\r', '\n'};

  private final Channel channel;

  /// Linked, because an array would keep its largest size.
  private final Deque<Piece> pieces = new LinkedList<>();

  /// @param message null unless the bytes are those of a published message
  private record Piece(byte[] bytes, HeldMessage message) {}

  /// How much of the first piece is sent.
  private int sent;

  private long bytes;
  private long messageBytes;
  private long sentNanos = System.nanoTime();

  ReplyOutbox(Channel channel) {
    this.channel = channel;
  }

  void add(byte[] reply) {
    pieces.add(new Piece(reply, null));
    bytes += reply.length;
  }

  /// Adds a message without copying it, and releases it when it is sent.
  void add(byte[] head, HeldMessage message) {
    add(head);
    pieces.add(new Piece(message.bytes(), message));
    bytes += message.bytes().length;
    messageBytes += message.bytes().length;
    add(LINE_END);
  }

  /// The memory of the replies that are not sent whole.
  long bytes() {
    return bytes;
  }

  /// The same without published messages, which are counted once for all their receivers.
  long ownBytes() {
    return bytes - messageBytes;
  }

  /// How long ago it has last sent something.
  long quietMillis() {
    return (System.nanoTime() - sentNanos) / 1_000_000;
  }

  /// Sends as much as the connection takes.
  void flush() {
    while (bytes > 0 && channel.isWritable()) {
      ByteBuf part = channel.alloc().ioBuffer((int) Math.min(PART, bytes - sent));
      while (bytes > 0 && part.isWritable()) {
        byte[] first = pieces.getFirst().bytes;
        int count = Math.min(part.writableBytes(), first.length - sent);
        part.writeBytes(first, sent, count);
        sent += count;
        if (sent == first.length) {
          removeFirst();
        }
      }
      sentNanos = System.nanoTime();
      channel.writeAndFlush(part, channel.voidPromise());
    }
  }

  void clear() {
    while (!pieces.isEmpty()) {
      removeFirst();
    }
  }

  private void removeFirst() {
    Piece first = pieces.remove();
    bytes -= first.bytes.length;
    sent = 0;
    if (first.message != null) {
      messageBytes -= first.bytes.length;
      first.message.release();
    }
  }
}
