package io.trefoil.resp.pubsub;

import static io.trefoil.redis.CommandGroup.PUBSUB;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.operation.BroadcastResult;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Glob;
import io.trefoil.redis.Numbers;
import io.trefoil.redis.Reply;
import io.trefoil.redis.program.ProgramCodec;
import io.trefoil.resp.PortCommand;
import io.trefoil.resp.Session;
import io.trefoil.resp.channel.Broker;
import io.trefoil.resp.channel.Topic;
import io.trefoil.resp.connection.NotOffered;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;

/// SUBSCRIBE, PUBLISH, PUBSUB and their relatives. The last two are broadcast: each node gives its
/// part of the reply with [#answer], and the client's node adds up the parts.
public final class PubSubCommands {

  /// The most channels of a NUMSUB.
  private static final int MAX_COUNTED = 1_000;

  /// The most channels or patterns in a command that changes subscriptions. Clients send all of
  /// theirs in one when they reconnect, and this is more than the default memory holds.
  private static final int MAX_NAMED = 50_000;

  private static final Set<String> ALWAYS_ALLOWED = Set.of("PING", "QUIT", "RESET");

  private PubSubCommands() {}

  /// All of them.
  public static List<PortCommand> commands() {
    List<PortCommand> all = new ArrayList<>();
    for (Topic.Kind kind : Topic.Kind.values()) {
      all.add(
          changing(
              kind,
              "subscribe",
              -2,
              (session, topics) -> {
                session.requireServing();
                return session.subscriptions().add(session.caller(), topics);
              }));
      all.add(
          changing(
              kind,
              "unsubscribe",
              -1,
              (session, topics) -> session.subscriptions().remove(kind, topics)));
    }
    all.add(PortCommand.of("PUBLISH", 3, PUBSUB, PubSubCommands::publish).withoutKeys());
    all.add(PortCommand.of("SPUBLISH", 3, PUBSUB, PubSubCommands::publish).withoutKeys());
    all.add(PortCommand.of("PUBSUB", -2, PUBSUB, PubSubCommands::inspect).withoutKeys());
    return all;
  }

  /// Refuses a command before it runs or is queued: a PUBLISH without the right, so that it aborts
  /// its transaction, and in RESP2 a reply that a subscriber could not tell from a message.
  public static void check(Session session, PortCommand command, List<Bytes> words) {
    String name = command.name();
    if (session.isOnlyListening()
        && !name.endsWith("SUBSCRIBE")
        && !ALWAYS_ALLOWED.contains(name)) {
      throw new CommandException(
          "ERR Can't execute '"
              + name.toLowerCase(Locale.ROOT)
              + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context");
    }
    if (name.endsWith("PUBLISH")) {
      session.caller().require(Need.of(Role.WRITER, Topic.ofPublish(words).name().text()));
    }
  }

  private static PortCommand changing(
      Topic.Kind kind, String action, int arity, BiFunction<Session, List<Topic>, Reply> change) {
    return PortCommand.local(
            kind.word(action).toUpperCase(Locale.ROOT),
            arity,
            PUBSUB,
            (session, words) -> change.apply(session, topics(kind, words, 1)))
        .inMulti(PortCommand.InMulti.REFUSED);
  }

  private static List<Topic> topics(Topic.Kind kind, List<Bytes> words, int first) {
    if (words.size() - first > MAX_NAMED) {
      throw new CommandException(
          "ERR A command names at most " + MAX_NAMED + " channels or patterns.");
    }
    return words.stream().skip(first).map(name -> new Topic(kind, name)).toList();
  }

  private static Uni<Reply> publish(Session session, List<Bytes> words) {
    return session.broadcast(words).map(parts -> sum(parts, 0));
  }

  private static Uni<Reply> inspect(Session session, List<Bytes> words) {
    String subcommand = words.get(1).upper();
    return switch (subcommand) {
      case "NUMSUB", "SHARDNUMSUB" -> counts(session, words);
      case "CHANNELS", "SHARDCHANNELS" -> names(session, atMost(1, words)).map(Reply::bulks);
      case "NUMPAT" -> names(session, atMost(0, words)).map(names -> Reply.of(names.size()));
      default ->
          throw NotOffered.subcommand(
              words, "CHANNELS, NUMPAT, NUMSUB, SHARDCHANNELS and SHARDNUMSUB");
    };
  }

  private static List<Bytes> atMost(int arguments, List<Bytes> words) {
    if (words.size() - 2 > arguments) {
      throw CommandException.arity("pubsub|" + words.get(1));
    }
    return words;
  }

  private static Uni<Reply> counts(Session session, List<Bytes> words) {
    if (words.size() - 2 > MAX_COUNTED) {
      throw CommandException.tooMany("PUBSUB " + words.get(1).upper(), MAX_COUNTED, "channels");
    }
    List<Topic> channels = topics(kindOf(words), words, 2);
    channels.forEach(channel -> session.caller().require(channel.toRead()));
    return session
        .broadcast(words)
        .map(
            parts -> {
              List<Reply> items = new ArrayList<>();
              for (int i = 0; i < channels.size(); i++) {
                items.add(Reply.of(channels.get(i).name()));
                items.add(sum(parts, i));
              }
              return new Reply.Array(items);
            });
  }

  private static Reply sum(List<List<Bytes>> parts, int index) {
    return Reply.of(parts.stream().mapToLong(part -> Numbers.toLong(part.get(index))).sum());
  }

  private static Uni<Set<Bytes>> names(Session session, List<Bytes> words) {
    session.caller().require(new Topic(Topic.Kind.PATTERN, patternOf(words)).toRead());
    return session
        .broadcast(words)
        .map(
            parts -> {
              Set<Bytes> names = new TreeSet<>();
              for (List<Bytes> part : parts) {
                if (Numbers.toLong(part.getFirst()) >= part.size()) {
                  throw new CommandException(
                      "ERR A node has %s such names, which is too many to list."
                          .formatted(part.getFirst()));
                }
                names.addAll(part.subList(1, part.size()));
              }
              return names;
            });
  }

  /// This node's part of a PUBLISH or PUBSUB: a count for each channel, or a count of names
  /// followed by those names if they fit.
  public static List<Bytes> answer(Broker broker, List<Bytes> words) {
    if (!words.getFirst().is("PUBSUB")) {
      return List.of(Bytes.of(broker.deliver(Topic.ofPublish(words), words.get(2))));
    }
    if (words.get(1).upper().endsWith("NUMSUB")) {
      return topics(kindOf(words), words, 2).stream()
          .map(each -> Bytes.of(broker.count(each)))
          .toList();
    }
    List<Bytes> part =
        new ArrayList<>(
            broker.names(kindOf(words)).filter(new Glob(patternOf(words))::matches).toList());
    part.addFirst(Bytes.of(part.size()));
    return ProgramCodec.encode(part).bytes().length <= BroadcastResult.MAX_ANSWER_BYTES
        ? part
        : part.subList(0, 1);
  }

  private static Topic.Kind kindOf(List<Bytes> words) {
    return switch (words.get(1).upper()) {
      case "NUMPAT" -> Topic.Kind.PATTERN;
      case "SHARDNUMSUB", "SHARDCHANNELS" -> Topic.Kind.SHARD_CHANNEL;
      default -> Topic.Kind.CHANNEL;
    };
  }

  private static Bytes patternOf(List<Bytes> words) {
    return words.size() > 2 ? words.get(2) : Bytes.of("*");
  }
}
