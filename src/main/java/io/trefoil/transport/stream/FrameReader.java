package io.trefoil.transport.stream;

import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.packet.PacketCodec;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalLong;

/// Splits the bytes of a stream into packets. Each byte is copied once, into the packet's own
/// array.
public final class FrameReader {

  /// The first size of a packet's array. It grows only as bytes arrive, so that a length alone
  /// cannot make this node allocate much memory.
  private static final int FIRST_BYTES = 64 << 10;

  private final Handler<byte[]> packets;
  private int mostBytes;
  private final byte[] length = new byte[PacketCodec.LENGTH_BYTES];
  private int lengthRead;
  private byte[] packet;
  private int packetBytes;
  private int packetRead;
  private long packetSince;
  private OptionalLong largeNanos = OptionalLong.empty();

  /// A reader for a new stream.
  ///
  /// @param packets takes each complete packet
  /// @param mostBytes the size of the largest packet
  public FrameReader(Handler<byte[]> packets, int mostBytes) {
    this.packets = packets;
    this.mostBytes = mostBytes;
  }

  /// Changes the size of the largest packet, beginning with the next one.
  void allow(int bytes) {
    mostBytes = bytes;
  }

  /// The memory that the present packet uses; 0 between two packets.
  long partialBytes() {
    return packet == null ? 0 : packet.length;
  }

  /// When the present packet began, by [System#nanoTime].
  long packetSince() {
    return packetSince;
  }

  /// When bytes beyond the first [WireLimits#SEGMENT_BYTES] of a packet last arrived, by
  /// [System#nanoTime]; empty if none have. The packet need not be complete.
  OptionalLong largeNanos() {
    return largeNanos;
  }

  /// Reads the next bytes.
  ///
  /// @return false if a length is invalid; then the rest of the stream cannot be read
  public boolean read(Buffer bytes) {
    int at = 0;
    while (at < bytes.length()) {
      if (lengthRead < length.length) {
        length[lengthRead++] = bytes.getByte(at++);
        if (lengthRead == length.length && !begin()) {
          return false;
        }
      } else {
        at += fill(bytes, at);
      }
    }
    return true;
  }

  private boolean begin() {
    packetBytes = ByteBuffer.wrap(length).getInt();
    if (packetBytes <= 0 || packetBytes > mostBytes) {
      return false;
    }
    packet = new byte[Math.min(packetBytes, FIRST_BYTES)];
    packetRead = 0;
    packetSince = System.nanoTime();
    return true;
  }

  private int fill(Buffer bytes, int at) {
    if (packetRead == packet.length) {
      packet = Arrays.copyOf(packet, Math.min(packetBytes, packet.length * 2));
    }
    int count = Math.min(bytes.length() - at, packet.length - packetRead);
    bytes.getBytes(at, at + count, packet, packetRead);
    packetRead += count;
    if (packetRead > WireLimits.SEGMENT_BYTES) {
      largeNanos = OptionalLong.of(System.nanoTime());
    }
    if (packetRead == packetBytes) {
      byte[] complete = packet;
      packet = null;
      lengthRead = 0;
      packets.handle(complete);
    }
    return count;
  }
}
