package io.trefoil.transport.message;

import io.trefoil.core.node.Message;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/// The counters of a transport. Written on its event loop, read by any thread.
public final class TransportCounters {

  /// The direction of packets and messages.
  public enum Direction {
    IN,
    OUT
  }

  /// The kind of socket.
  public enum SocketKind {
    DATAGRAM,
    STREAM
  }

  /// The protocol that a message belongs to.
  public enum Protocol {
    MEMBERSHIP,
    MAP,
    REGISTER,
    STABILIZATION,
    LISTING,
    BROADCAST,
    SNAPSHOT,
    /// Following changes.
    WATCH,
    /// Reports for people.
    REPORT
  }

  /// An amount of traffic.
  public record Traffic(long packets, long bytes) {}

  private static final int SOCKET_KINDS = SocketKind.values().length;
  private static final int PROTOCOLS = Protocol.values().length;

  private final LongAdder[] packets = adders(Direction.values().length * SOCKET_KINDS);
  private final LongAdder[] bytes = adders(packets.length);
  private final LongAdder[] messages = adders(Direction.values().length * PROTOCOLS);
  private final Map<String, LongAdder> dropped = new ConcurrentHashMap<>();
  private final LongAdder streams = new LongAdder();

  private static LongAdder[] adders(int count) {
    return Stream.generate(LongAdder::new).limit(count).toArray(LongAdder[]::new);
  }

  /// Counts one packet of `size` bytes.
  public void packet(Direction direction, SocketKind socketKind, int size) {
    int line = direction.ordinal() * SOCKET_KINDS + socketKind.ordinal();
    packets[line].increment();
    bytes[line].add(size);
  }

  public void message(Direction direction, Message message) {
    messages[direction.ordinal() * PROTOCOLS + protocol(message).ordinal()].increment();
  }

  private static Protocol protocol(Message message) {
    return switch (message) {
      case Message.OfMembership _ -> Protocol.MEMBERSHIP;
      case Message.OfMap _ -> Protocol.MAP;
      case Message.OfRegister _ -> Protocol.REGISTER;
      case Message.OfStabilization _ -> Protocol.STABILIZATION;
      case Message.OfListing _ -> Protocol.LISTING;
      case Message.OfBroadcast _ -> Protocol.BROADCAST;
      case Message.OfSnapshot _ -> Protocol.SNAPSHOT;
      case Message.OfWatch _ -> Protocol.WATCH;
      case Message.OfReport _ -> Protocol.REPORT;
    };
  }

  /// Counts outgoing messages that were dropped.
  ///
  /// @param reason a label for the metric, such as `queue-full`
  public void dropped(String reason, int count) {
    dropped.computeIfAbsent(reason, _ -> new LongAdder()).add(count);
  }

  public void streamOpened() {
    streams.increment();
  }

  public void streamClosed() {
    streams.decrement();
  }

  /// The packets so far.
  public Traffic traffic(Direction direction, SocketKind socketKind) {
    int line = direction.ordinal() * SOCKET_KINDS + socketKind.ordinal();
    return new Traffic(packets[line].sum(), bytes[line].sum());
  }

  /// The messages so far.
  public long messages(Direction direction, Protocol protocol) {
    return messages[direction.ordinal() * PROTOCOLS + protocol.ordinal()].sum();
  }

  /// How many outgoing messages were dropped for this reason.
  public long droppedFor(String reason) {
    return dropped.getOrDefault(reason, new LongAdder()).sum();
  }

  /// The streams that are open now, in both directions.
  public int streams() {
    return streams.intValue();
  }
}
