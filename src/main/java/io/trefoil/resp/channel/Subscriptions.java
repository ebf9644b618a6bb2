package io.trefoil.resp.channel;

import io.trefoil.redis.Glob;
import io.trefoil.redis.Reply;
import io.trefoil.service.Budget;
import io.trefoil.service.Caller;
import io.trefoil.service.problem.ProblemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The topics of one connection. Use it on the connection's event loop.
public final class Subscriptions {

  /// About the memory of a subscription without its name.
  private static final int OVERHEAD_BYTES = 400;

  private final Broker broker;
  private final Map<Topic, Budget.Hold> topics = new LinkedHashMap<>();
  private int shardChannels;
  private Subscriber subscriber;

  /// Who has subscribed last, and so pays for the messages.
  private volatile String client;

  public Subscriptions(Broker broker) {
    this.broker = broker;
  }

  /// Sets who gets the messages. Call this before the first subscription.
  public void deliverTo(Subscriber connection) {
    subscriber = connection;
  }

  Subscriber subscriber() {
    return subscriber;
  }

  String client() {
    return client;
  }

  /// Whether there are none.
  public boolean isEmpty() {
    return topics.isEmpty();
  }

  /// Whether the connection is subscribed to a topic.
  public boolean contains(Topic topic) {
    return topics.containsKey(topic);
  }

  /// Subscribes to all topics or to none, and returns a confirmation for each.
  ///
  /// @throws ProblemException if the caller lacks a right, or the memory
  public Reply add(Caller caller, List<Topic> wanted) {
    Map<Topic, Budget.Hold> holds = new HashMap<>();
    try {
      for (Topic topic : wanted) {
        if (!contains(topic) && !holds.containsKey(topic)) {
          caller.require(topic.toRead());
          holds.put(topic, broker.memory().take(caller.client(), bytes(topic)));
        }
      }
    } catch (ProblemException refusal) {
      holds.values().forEach(Budget.Hold::close);
      throw refusal;
    }
    client = caller.client();
    List<Reply> replies = new ArrayList<>();
    for (Topic topic : wanted) {
      if (topics.putIfAbsent(topic, holds.get(topic)) == null) {
        shardChannels += topic.kind() == Topic.Kind.SHARD_CHANNEL ? 1 : 0;
        broker.add(topic, this);
      }
      replies.add(confirmation(topic.kind(), "subscribe", Reply.of(topic.name())));
    }
    return new Reply.Several(replies);
  }

  /// Unsubscribes from topics of one kind, or from all of that kind if none is named.
  public Reply remove(Topic.Kind kind, List<Topic> named) {
    List<Topic> unwanted =
        named.isEmpty()
            ? topics.keySet().stream().filter(each -> each.kind() == kind).toList()
            : named;
    List<Reply> replies = new ArrayList<>();
    for (Topic topic : unwanted) {
      remove(topic);
      replies.add(confirmation(kind, "unsubscribe", Reply.of(topic.name())));
    }
    return replies.isEmpty()
        ? confirmation(kind, "unsubscribe", Reply.NULL)
        : new Reply.Several(replies);
  }

  private void remove(Topic topic) {
    if (contains(topic)) {
      topics.remove(topic).close();
      shardChannels -= topic.kind() == Topic.Kind.SHARD_CHANNEL ? 1 : 0;
      broker.remove(topic, this);
    }
  }

  /// Ends all subscriptions.
  public void clear() {
    List.copyOf(topics.keySet()).forEach(this::remove);
  }

  private Reply confirmation(Topic.Kind kind, String action, Reply name) {
    int count = kind == Topic.Kind.SHARD_CHANNEL ? shardChannels : topics.size() - shardChannels;
    return new Reply.Push(List.of(Reply.of(kind.word(action)), name, Reply.of(count)));
  }

  private static int bytes(Topic topic) {
    return OVERHEAD_BYTES
        + topic.name().length()
        + (topic.kind() == Topic.Kind.PATTERN ? new Glob(topic.name()).bytes() : 0);
  }
}
