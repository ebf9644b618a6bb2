package io.trefoil.transport.message;

import io.trefoil.core.node.Message;
import io.trefoil.transport.message.TransportStats.Direction;
import io.trefoil.transport.message.TransportStats.MessageKey;
import io.trefoil.transport.message.TransportStats.Protocol;
import io.trefoil.transport.message.TransportStats.SocketKind;
import io.trefoil.transport.message.TransportStats.Traffic;
import io.trefoil.transport.message.TransportStats.TrafficKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// The counters of a transport. Written on its event loop, read by any thread.
public final class TransportCounters {

  private static final int SOCKET_KINDS = SocketKind.values().length;
  private static final int PROTOCOLS = Protocol.values().length;

  private final LongAdder[] packets = adders(Direction.values().length * SOCKET_KINDS);
  private final LongAdder[] bytes = adders(packets.length);
  private final LongAdder[] messages = adders(Direction.values().length * PROTOCOLS);
  private final Map<String, LongAdder> dropped = new ConcurrentHashMap<>();
  private final Map<String, LongAdder> rejected = new ConcurrentHashMap<>();
  private final LongAdder streams = new LongAdder();

  private static LongAdder[] adders(int count) {
    var adders = new LongAdder[count];
    for (int i = 0; i < count; i++) {
      adders[i] = new LongAdder();
    }
    return adders;
  }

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
      case Message.OfWatch _ -> Protocol.WATCH;
      case Message.OfReport _ -> Protocol.REPORT;
    };
  }

  public void dropped(String reason, int count) {
    dropped.computeIfAbsent(reason, _ -> new LongAdder()).add(count);
  }

  void rejected(String reason) {
    rejected.computeIfAbsent(reason, _ -> new LongAdder()).increment();
  }

  public void streamOpened() {
    streams.increment();
  }

  public void streamClosed() {
    streams.decrement();
  }

  public TransportStats snapshot() {
    var traffic = new LinkedHashMap<TrafficKey, Traffic>();
    var messageKeys = new LinkedHashMap<MessageKey, Long>();
    for (Direction direction : Direction.values()) {
      for (SocketKind socketKind : SocketKind.values()) {
        int line = direction.ordinal() * SOCKET_KINDS + socketKind.ordinal();
        traffic.put(
            new TrafficKey(direction, socketKind),
            new Traffic(packets[line].sum(), bytes[line].sum()));
      }
      for (Protocol protocol : Protocol.values()) {
        int subject = direction.ordinal() * PROTOCOLS + protocol.ordinal();
        messageKeys.put(new MessageKey(direction, protocol), messages[subject].sum());
      }
    }
    return new TransportStats(
        traffic, messageKeys, sums(dropped), sums(rejected), streams.intValue());
  }

  private static Map<String, Long> sums(Map<String, LongAdder> adders) {
    var sums = new TreeMap<String, Long>();
    adders.forEach((word, adder) -> sums.put(word, adder.sum()));
    return sums;
  }
}
