package io.trefoil.resp.channel;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.Glob;
import io.trefoil.service.Budget;
import io.trefoil.service.ClientMemory;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The subscribers at this node. Other nodes do not know them, because each message goes to all
/// nodes. So a subscription is in force everywhere as soon as it is entered here. Thread-safe.
@Singleton
public final class Broker {

  private final Map<Topic, Set<Subscriptions>> subscribers = new ConcurrentHashMap<>();
  private final Map<Topic, Glob> patterns = new ConcurrentHashMap<>();

  private final ClientMemory memory;

  /// A broker without subscribers.
  public Broker(ClientMemory clients) {
    this.memory = clients;
  }

  Budget memory() {
    return memory.subscriptions();
  }

  synchronized void add(Topic topic, Subscriptions subscriber) {
    if (topic.kind() == Topic.Kind.PATTERN) {
      patterns.computeIfAbsent(topic, _ -> new Glob(topic.name()));
    }
    subscribers.computeIfAbsent(topic, _ -> ConcurrentHashMap.newKeySet(1)).add(subscriber);
  }

  synchronized void remove(Topic topic, Subscriptions subscriber) {
    Set<Subscriptions> all = subscribers.get(topic);
    all.remove(subscriber);
    if (all.isEmpty()) {
      subscribers.remove(topic);
      patterns.remove(topic);
    }
  }

  /// Hands a message to the subscribers at this node, and returns their number. Those of a client
  /// without memory for it are disconnected.
  public int deliver(Topic channel, Bytes message) {
    record Match(Topic topic, Subscriber subscriber) {}
    Map<String, List<Match>> byClient = new HashMap<>();
    for (Topic topic : matching(channel)) {
      for (Subscriptions each : subscribers.getOrDefault(topic, Set.of())) {
        byClient
            .computeIfAbsent(each.client(), _ -> new ArrayList<>())
            .add(new Match(topic, each.subscriber()));
      }
    }
    byClient.forEach(
        (client, matches) ->
            HeldMessage.of(message, memory.answers().open(client), matches.size())
                .ifPresentOrElse(
                    held ->
                        matches.forEach(
                            each ->
                                each.subscriber.receive(new Delivery(each.topic, channel, held))),
                    () ->
                        matches.stream()
                            .map(Match::subscriber)
                            .distinct()
                            .forEach(Subscriber::messagesLost)));
    return byClient.values().stream().mapToInt(List::size).sum();
  }

  /// The topics whose subscribers get the messages of a channel.
  public List<Topic> matching(Topic channel) {
    List<Topic> topics = new ArrayList<>(1);
    if (subscribers.containsKey(channel)) {
      topics.add(channel);
    }
    patterns.forEach(
        (topic, glob) -> {
          if (channel.kind() == Topic.Kind.CHANNEL && glob.matches(channel.name())) {
            topics.add(topic);
          }
        });
    return topics;
  }

  /// The number of subscribers of exactly this topic.
  public int count(Topic topic) {
    return subscribers.getOrDefault(topic, Set.of()).size();
  }

  /// The names of one kind that have subscribers.
  public Stream<Bytes> names(Topic.Kind kind) {
    return subscribers.keySet().stream().filter(topic -> topic.kind() == kind).map(Topic::name);
  }
}
