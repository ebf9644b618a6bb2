package io.trefoil.transport.stream;

import io.trefoil.core.memory.Allowance;
import io.trefoil.core.model.NodeId;
import io.trefoil.transport.message.PacketReceiver;
import io.trefoil.transport.message.TransportCounters;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The streams that others have opened to this node. Their number is limited, and so is the memory
/// for packets that have arrived in part.
public final class IncomingStreams {

  /// The most streams without a hello. Peers send theirs at once, so an old stream is closed when
  /// there are more.
  private static final int MAX_UNAUTHENTICATED = 64;

  /// The most streams of one node. It needs one, and another while that is being replaced. Somebody
  /// who has recorded its hello could open many.
  private static final int OF_ONE_NODE = 4;

  private final PacketReceiver packetReceiver;
  private final TransportCounters transportCounters;
  private final Allowance memory;
  private final int mostStreams;
  private final Map<NetSocket, IncomingStream> streams = new LinkedHashMap<>();

  /// @param packetReceiver takes the packets
  /// @param memory for packets that have arrived in part
  /// @param mostStreams the most streams; each peer keeps at most one open
  public IncomingStreams(
      PacketReceiver packetReceiver,
      TransportCounters transportCounters,
      Allowance memory,
      int mostStreams) {
    this.mostStreams = mostStreams;
    this.packetReceiver = packetReceiver;
    this.transportCounters = transportCounters;
    this.memory = memory;
  }

  /// Someone has opened a stream.
  public void connected(NetSocket socket) {
    if (streams.size() >= mostStreams) {
      packetReceiver.reject("too-many-streams");
      socket.close();
      return;
    }
    transportCounters.streamOpened();
    IncomingStream stream = new IncomingStream(packetReceiver, socket);
    streams.put(socket, stream);
    closeOldestUnauthenticated();
    socket.exceptionHandler(_ -> socket.close());
    socket.closeHandler(
        _ -> {
          forget(socket);
          transportCounters.streamClosed();
        });
    socket.handler(bytes -> read(socket, stream, bytes));
  }

  private void forget(NetSocket socket) {
    IncomingStream stream = streams.remove(socket);
    if (stream != null) {
      memory.giveBack(stream.partialBytes());
    }
  }

  private void read(NetSocket socket, IncomingStream stream, Buffer bytes) {
    if (streams.containsKey(socket)) {
      long before = stream.partialBytes();
      boolean wasOpen = stream.isOpen();
      stream.read(bytes);
      memory.take(stream.partialBytes() - before);
      if (!wasOpen && stream.isOpen()) {
        closeQuietest(stream.sender());
      }
      closeSlowest();
    }
  }

  /// Closes streams while incomplete packets take too much memory, beginning with the stream whose
  /// packet began longest ago. Real peers send a packet in one go, so the slowest senders are the
  /// least likely to be peers.
  private void closeSlowest() {
    if (!memory.isUsedUp()) {
      return;
    }
    List<NetSocket> slowest =
        streams.entrySet().stream()
            .filter(each -> each.getValue().partialBytes() > 0)
            .sorted(Comparator.comparingLong(each -> each.getValue().packetSince()))
            .map(Map.Entry::getKey)
            .toList();
    for (int i = 0; i < slowest.size() && memory.isUsedUp(); i++) {
      close(slowest.get(i), "too-slow");
    }
  }

  /// If a node has too many streams open, closes the one that has been quiet longest.
  private void closeQuietest(Optional<NodeId> sender) {
    List<NetSocket> quietest =
        streams.entrySet().stream()
            .filter(each -> each.getValue().sender().equals(sender))
            .sorted(Comparator.comparingLong(each -> each.getValue().lastPacketNanos()))
            .map(Map.Entry::getKey)
            .toList();
    if (quietest.size() > OF_ONE_NODE) {
      close(quietest.getFirst(), "too-many-streams");
    }
  }

  /// Closes a stream if too many have not sent their hello. It is the oldest one of the address
  /// that has most of them, so that one address cannot block the others.
  private void closeOldestUnauthenticated() {
    Map<String, List<NetSocket>> unauthenticated =
        streams.entrySet().stream()
            .filter(known -> !known.getValue().isOpen())
            .map(Map.Entry::getKey)
            .collect(Collectors.groupingBy(socket -> socket.remoteAddress().hostAddress()));
    if (unauthenticated.values().stream().mapToInt(List::size).sum() > MAX_UNAUTHENTICATED) {
      var most = Collections.max(unauthenticated.values(), Comparator.comparingInt(List::size));
      close(most.getFirst(), "no-hello");
    }
  }

  private void close(NetSocket socket, String reason) {
    packetReceiver.reject(reason);
    forget(socket);
    socket.close();
  }

  /// How long ago data of a large packet last arrived from a node; empty if none of its open
  /// streams has carried one.
  public Optional<Duration> sinceLargePacket(NodeId sender) {
    long now = System.nanoTime();
    return streams.values().stream()
        .filter(stream -> stream.sender().equals(Optional.of(sender)))
        .flatMapToLong(stream -> stream.largeNanos().stream())
        .mapToObj(nanos -> Duration.ofNanos(now - nanos))
        .min(Comparator.naturalOrder());
  }

  /// Closes all streams.
  public void close() {
    List.copyOf(streams.keySet()).forEach(NetSocket::close);
  }
}
