package io.trefoil.resp.channel;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.Reply;
import io.trefoil.redis.ReplyEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A message for one subscription. Its receiver must release the message.
///
/// @param topic what the receiver has subscribed to: the channel, or a pattern that matches it
/// @param channel where the message was published
public record Delivery(Topic topic, Topic channel, HeldMessage message) {

  /// What precedes the message's bytes and their line end, for a client that speaks RESP2 or RESP3.
  public byte[] head(int protocol) {
    List<Reply> items = new ArrayList<>(List.of(Reply.of(topic.kind().word("message"))));
    Stream.of(topic, channel).distinct().forEach(each -> items.add(Reply.of(each.name())));
    items.add(new Reply.Encoded(Bytes.of("$" + message.bytes().length + "\r\n")));
    return ReplyEncoder.encode(new Reply.Push(items), protocol);
  }
}
