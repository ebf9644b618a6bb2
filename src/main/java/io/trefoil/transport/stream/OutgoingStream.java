package io.trefoil.transport.stream;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.trefoil.core.model.Address;
import io.trefoil.transport.message.AddressCache;
import io.trefoil.transport.message.OutgoingMessage;
import io.trefoil.transport.message.PacketBatch;
import io.trefoil.transport.message.TransportCounters;
import io.trefoil.transport.message.TransportCounters.Direction;
import io.trefoil.transport.message.TransportCounters.SocketKind;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.NetSocketInternal;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The stream to one destination: connected when there is something to send, kept while it is in
/// use, and connected again after a failure. Urgent messages overtake those that wait. Messages are
/// dropped and counted when a limit or an unreachable destination leaves them no room; their
/// senders repeat them.
public final class OutgoingStream {

  /// How much is written to the socket at a time; the rest stays in the queues.
  static final int SOCKET_BYTES = 1 << 20;

  /// After so many bytes the rest waits for the next iteration of the event loop. Encrypting them
  /// can take 10 ms, and the node does nothing else meanwhile.
  private static final int ITERATION_BYTES = 512 << 10;

  /// How long to wait after a failed attempt to connect.
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /// How long a socket may accept no data before it is closed.
  private static final long STALL_MILLIS = 5_000;

  private final Vertx vertx;
  private final NetClient client;
  private final AddressCache addresses;
  private final Address destination;
  private final StreamHello hello;
  private final TransportCounters transportCounters;
  private final SendQueue urgent;
  private final SendQueue data;
  private Optional<NetSocket> socket = Optional.empty();
  private boolean connecting;
  private long pausedUntil = System.nanoTime();
  private long stallTimer = -1;
  private boolean isNextIterationAwaited;
  private boolean closed;

  /// A stream that is not connected yet.
  ///
  /// @param hello the first packet, and the encryption of the others
  /// @param budgets for the queues of all streams
  public OutgoingStream(
      Vertx vertx,
      NetClient client,
      AddressCache addresses,
      Address destination,
      StreamHello hello,
      SendBudgets budgets,
      TransportCounters transportCounters) {
    this.vertx = vertx;
    this.client = client;
    this.addresses = addresses;
    this.destination = destination;
    this.hello = hello;
    this.urgent = new SendQueue(budgets.urgent());
    this.data = new SendQueue(budgets.data());
    this.transportCounters = transportCounters;
  }

  /// Queues a message.
  public void send(OutgoingMessage message) {
    if (closed || System.nanoTime() - pausedUntil < 0) {
      transportCounters.dropped("unreachable", 1);
    } else if (!(message.isUrgent() ? urgent : data).offer(message)) {
      transportCounters.dropped("queue-full", 1);
    }
  }

  /// Sends the queued messages, and connects first if necessary.
  public void flush() {
    if (!hasMessages() || connecting) {
      return;
    }
    if (socket.isPresent()) {
      pump(socket.get());
    } else {
      connect();
    }
  }

  /// Whether nothing waits and the stream is not connected.
  public boolean isIdle() {
    return !hasMessages() && !connecting && socket.isEmpty();
  }

  private boolean hasMessages() {
    return !urgent.isEmpty() || !data.isEmpty();
  }

  /// Drops what waits, and disconnects.
  public void close() {
    closed = true;
    drop("closed");
    socket.ifPresent(OutgoingStream::abort);
  }

  /// Gives up the connection, with the data that the operating system still holds for it. The next
  /// message opens a new one.
  public void reset() {
    socket.ifPresent(
        connection -> {
          Channel channel = ((NetSocketInternal) connection).channelHandlerContext().channel();
          if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            abort(connection);
          }
        });
  }

  /// Disconnects at once. [NetSocket#close] would first wait until all data is written, which never
  /// happens if the peer does not read.
  private static void abort(NetSocket connection) {
    ((NetSocketInternal) connection).channelHandlerContext().close();
  }

  private void connect() {
    Optional<String> host = addresses.of(destination.host()).map(InetAddress::getHostAddress);
    if (host.isEmpty()) {
      backOff("unresolved");
      return;
    }
    connecting = true;
    client
        .connect(destination.port(), host.get())
        .onComplete(
            attempt -> {
              connecting = false;
              if (attempt.failed()) {
                backOff("unreachable");
              } else if (closed) {
                attempt.result().close();
              } else {
                connected(attempt.result());
              }
            });
  }

  private void backOff(String reason) {
    pausedUntil = System.nanoTime() + PAUSE_NANOS;
    drop(reason);
  }

  private void connected(NetSocket connection) {
    socket = Optional.of(connection);
    transportCounters.streamOpened();
    connection.setWriteQueueMaxSize(SOCKET_BYTES);
    connection.drainHandler(_ -> drained(connection));
    connection.exceptionHandler(_ -> connection.close());
    connection.closeHandler(_ -> disconnected());
    write(connection, hello.packet());
    pump(connection);
  }

  private void disconnected() {
    socket = Optional.empty();
    transportCounters.streamClosed();
    stopStallTimer();
    flush();
  }

  private void drained(NetSocket connection) {
    stopStallTimer();
    pump(connection);
  }

  private void pump(NetSocket connection) {
    int writtenBytes = 0;
    while (hasMessages() && !isNextIterationAwaited && !connection.writeQueueFull()) {
      SendQueue queue = urgent.isEmpty() ? data : urgent;
      PacketBatch batch = queue.nextBatch();
      writtenBytes += batch.bytes();
      if (writtenBytes >= ITERATION_BYTES && hasMessages()) {
        awaitNextIteration();
      }
      write(connection, batch.streamed(hello.encryptor())).onComplete(_ -> queue.written(batch));
    }
    if (connection.writeQueueFull() && stallTimer < 0) {
      stallTimer = vertx.setTimer(STALL_MILLIS, _ -> stalled(connection));
    }
  }

  /// Continues sending after the event loop has read from its sockets. This needs a timer, because
  /// Netty would run a plain task before it reads.
  private void awaitNextIteration() {
    isNextIterationAwaited = true;
    vertx.setTimer(
        1,
        _ -> {
          isNextIterationAwaited = false;
          flush();
        });
  }

  private Future<Void> write(NetSocket connection, byte[] packet) {
    transportCounters.packet(Direction.OUT, SocketKind.STREAM, packet.length);
    return connection.write(Buffer.buffer(packet));
  }

  private void stalled(NetSocket connection) {
    stallTimer = -1;
    backOff("stalled");
    abort(connection);
  }

  private void stopStallTimer() {
    if (stallTimer >= 0) {
      vertx.cancelTimer(stallTimer);
      stallTimer = -1;
    }
  }

  private void drop(String reason) {
    if (hasMessages()) {
      transportCounters.dropped(reason, urgent.clear() + data.clear());
    }
  }
}
