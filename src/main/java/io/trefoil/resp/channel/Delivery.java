package io.trefoil.resp.channel;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.Reply;
import io.trefoil.redis.ReplyEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// A message for all subscribers of one topic. They share its encoded bytes.
public final class Delivery {

  private final Topic topic;
  private final Topic channel;
  private final Bytes message;
  private final Map<Integer, byte[]> encoded = new ConcurrentHashMap<>(2);

  /// @param topic the channel, or a pattern that matches it
  Delivery(Topic topic, Topic channel, Bytes message) {
    this.topic = topic;
    this.channel = channel;
    this.message = message;
  }

  /// What its receivers have subscribed to.
  public Topic topic() {
    return topic;
  }

  /// Where it was published.
  public Topic channel() {
    return channel;
  }

  /// The bytes for a client that speaks RESP2 or RESP3.
  public byte[] encoded(int protocol) {
    return encoded.computeIfAbsent(
        protocol,
        _ -> {
          List<Reply> items = new ArrayList<>(List.of(Reply.of(topic.kind().word("message"))));
          Stream.of(topic, channel).distinct().forEach(each -> items.add(Reply.of(each.name())));
          items.add(Reply.of(message));
          return ReplyEncoder.encode(new Reply.Push(items), protocol);
        });
  }
}
