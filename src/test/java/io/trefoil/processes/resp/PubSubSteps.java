package io.trefoil.processes.resp;

import io.trefoil.redis.compare.WireConnection;
import io.trefoil.redis.compare.WireReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Random commands of two subscribers and a publisher, and all that they receive.
record PubSubSteps(WireConnection publisher, List<WireConnection> subscribers) {

  /// No channel matches both patterns, because the order of their messages would be open.
  private static final List<String> CHANGES =
      List.of(
          "SUBSCRIBE @",
          "SUBSCRIBE @ @",
          "UNSUBSCRIBE @ @",
          "SSUBSCRIBE @",
          "SUNSUBSCRIBE @",
          "PSUBSCRIBE a* [b-c]",
          "PUNSUBSCRIBE a*; PUNSUBSCRIBE",
          "PING",
          "GET @");

  private static final List<String> OF_PUBLISHER =
      List.of(
          "PUBLISH @ 1; PUBLISH @ 2",
          "SPUBLISH @ 3",
          "PUBSUB NUMSUB @ @",
          "PUBSUB SHARDNUMSUB @",
          "PUBSUB NUMPAT",
          "PUBSUB CHANNELS @",
          "PUBSUB SHARDCHANNELS @",
          "MULTI; PUBLISH @ 4; EVAL redis.call('publish','@',5) 0; PUBLISH @ 6; EXEC",
          "MULTI; PUBLISH @ 7; DISCARD");
  private static final List<String> CHANNELS = List.of("a", "ab", "b", "d");

  /// Runs the steps of a seed, and closes the connections.
  List<String> run(long seed) throws IOException {
    var random = new SplittableRandom(seed);
    List<String> log = new ArrayList<>();
    try (publisher;
        var first = subscribers.getFirst();
        var second = subscribers.getLast()) {
      for (int i = 0; i < 300; i++) {
        log.add(exchange(random.nextBoolean() ? first : second, any(CHANGES, random)));
        long began = System.nanoTime();
        log.add(exchange(publisher, any(OF_PUBLISHER, random)));
        if (System.nanoTime() - began > Duration.ofSeconds(1).toNanos()) {
          throw new IOException("NOTDONE a node has stalled, so it may not have been counted");
        }
        // The second PING comes after every message that a connection's thread was handed.
        for (WireConnection each : subscribers) {
          log.add(exchange(each, "") + exchange(each, ""));
        }
      }
      for (WireConnection each : subscribers) {
        exchange(each, "UNSUBSCRIBE; PUNSUBSCRIBE; SUNSUBSCRIBE");
      }
    }
    return log;
  }

  private static String any(List<String> templates, SplittableRandom random) {
    return Pattern.compile("@")
        .matcher(templates.get(random.nextInt(templates.size())))
        .replaceAll(_ -> CHANNELS.get(random.nextInt(CHANNELS.size())));
  }

  /// A command can have several replies, so a PING marks their end.
  private static String exchange(WireConnection connection, String commands) throws IOException {
    var words =
        Stream.of((commands + "; PING end").split("; "))
            .filter(each -> !each.isEmpty())
            .map(each -> List.of(each.split(" ")))
            .toList();
    List<WireReply> replies = connection.run(words);
    while (!replies.getLast().toString().contains("$end")) {
      replies.add(connection.read());
    }
    replies.removeLast();
    return commands + replies.stream().map(each -> " " + each).collect(Collectors.joining());
  }
}
