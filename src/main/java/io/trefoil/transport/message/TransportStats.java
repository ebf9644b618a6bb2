package io.trefoil.transport.message;

import java.util.Map;

/// What a transport has sent and received since it was opened.
///
/// @param traffic packets and bytes by direction and path
/// @param messages messages by direction and protocol
/// @param dropped outgoing messages that were dropped, by reason
/// @param rejected incoming packets and messages that were dropped, by reason
/// @param streams the streams that are open now, in both directions
public record TransportStats(
    Map<TrafficKey, Traffic> traffic,
    Map<MessageKey, Long> messages,
    Map<String, Long> dropped,
    Map<String, Long> rejected,
    int streams) {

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
    /// Following changes.
    WATCH,
    /// Reports for people.
    REPORT
  }

  /// What packets and bytes are counted by.
  public record TrafficKey(Direction direction, SocketKind path) {}

  /// What messages are counted by.
  public record MessageKey(Direction direction, Protocol protocol) {}

  /// An amount of traffic.
  public record Traffic(long packets, long bytes) {}
}
