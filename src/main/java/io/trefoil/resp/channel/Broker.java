package io.trefoil.resp.channel;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.Glob;
import io.trefoil.service.Budget;
import io.trefoil.service.ClientMemory;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The subscribers at this node. Other nodes do not know them, because each message goes to all
/// nodes. So a subscription is in force everywhere as soon as it is entered here. Thread-safe.
@Singleton
public final class Broker {

  private final Map<Topic, Set<Consumer<Delivery>>> subscribers = new ConcurrentHashMap<>();
  private final Map<Topic, Glob> patterns = new ConcurrentHashMap<>();

  private final Budget memory;

  /// A broker without subscribers.
  public Broker(ClientMemory clients) {
    this.memory = clients.subscriptions();
  }

  Budget memory() {
    return memory;
  }

  synchronized void add(Topic topic, Consumer<Delivery> subscriber) {
    if (topic.kind() == Topic.Kind.PATTERN) {
      patterns.computeIfAbsent(topic, _ -> new Glob(topic.name()));
    }
    subscribers.computeIfAbsent(topic, _ -> ConcurrentHashMap.newKeySet(1)).add(subscriber);
  }

  synchronized void remove(Topic topic, Consumer<Delivery> subscriber) {
    Set<Consumer<Delivery>> all = subscribers.get(topic);
    all.remove(subscriber);
    if (all.isEmpty()) {
      subscribers.remove(topic);
      patterns.remove(topic);
    }
  }

  /// Hands a message to the subscribers at this node, and returns their number.
  public int deliver(Topic channel, Bytes message) {
    int count = 0;
    for (Topic topic : matching(channel)) {
      var delivery = new Delivery(topic, channel, message);
      for (Consumer<Delivery> subscriber : subscribers.getOrDefault(topic, Set.of())) {
        subscriber.accept(delivery);
        count++;
      }
    }
    return count;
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
