package io.trefoil.resp.pubsub;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Address;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandGroup;
import io.trefoil.redis.Reply;
import io.trefoil.redis.program.ProgramCodec;
import io.trefoil.resp.PortCommand;
import io.trefoil.resp.Session;
import io.trefoil.resp.channel.Sentinel;
import io.trefoil.resp.connection.NotOffered;
import io.vertx.core.eventbus.ReplyException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// What libraries ask a Redis Sentinel. To them, each node is a sentinel, and there is one master
/// without replicas.
public final class SentinelCommands {

  private static final Duration ASK_AGAIN = Duration.ofMillis(50);

  private SentinelCommands() {}

  /// SENTINEL and ROLE.
  public static List<PortCommand> commands() {
    return List.of(
        PortCommand.of("SENTINEL", -2, CommandGroup.CONNECTION, SentinelCommands::run),
        PortCommand.local(
            "ROLE",
            1,
            CommandGroup.CONNECTION,
            (_, _) -> Reply.array(Reply.of("master"), Reply.of(0), Reply.array())));
  }

  private static Uni<Reply> run(Session session, List<Bytes> words) {
    Sentinel sentinel = session.sentinel();
    Function<Address, Reply> reply = replyOf(words, sentinel);
    if (words.size() != (words.get(1).is("MASTERS") ? 2 : 3)) {
      throw CommandException.arity("sentinel|" + words.get(1));
    }
    if (words.size() == 3 && !words.get(2).text().equals(Sentinel.NAME)) {
      throw new CommandException(
          "ERR No such master with that name. Ask for '" + Sentinel.NAME + "'.");
    }
    // Libraries try the next sentinel after an empty reply, but not all do after an error.
    Reply none = words.get(1).is("GET-MASTER-ADDR-BY-NAME") ? Reply.NULL_ARRAY : Reply.array();
    return master(session, System.nanoTime())
        .map(master -> master.map(reply).orElse(none))
        .onFailure(ReplyException.class)
        .recoverWithItem(none);
  }

  /// A master that stops would refuse the client's connection, so the reply waits for the next one.
  private static Uni<Optional<Address>> master(Session session, long sinceNanos) {
    Duration patience = Sentinel.handover(session.settings().resp().timeout());
    return session
        .keys()
        .broadcast(session.caller(), ProgramCodec.encode(Sentinel.QUESTION))
        .map(session.sentinel()::choose)
        .chain(
            master ->
                session.sentinel().isMasterStopping()
                        && System.nanoTime() - sinceNanos < patience.toNanos()
                    ? session.pause(ASK_AGAIN).chain(() -> master(session, sinceNanos))
                    : Uni.createFrom().item(master));
  }

  private static Function<Address, Reply> replyOf(List<Bytes> words, Sentinel sentinel) {
    return switch (words.get(1).upper()) {
      case "GET-MASTER-ADDR-BY-NAME" ->
          master -> Reply.bulks(List.of(Bytes.of(master.host()), Bytes.of(master.port())));
      case "MASTER" -> master -> describe(Sentinel.NAME, master, "master", sentinel);
      case "MASTERS" -> master -> Reply.array(describe(Sentinel.NAME, master, "master", sentinel));
      case "REPLICAS", "SLAVES" -> _ -> Reply.array();
      case "SENTINELS" ->
          _ ->
              new Reply.Array(
                  sentinel.others().stream()
                      .map(other -> describe(other.toString(), other, "sentinel", sentinel))
                      .toList());
      default ->
          throw NotOffered.subcommand(
              words, "GET-MASTER-ADDR-BY-NAME, MASTER, MASTERS, REPLICAS and SENTINELS");
    };
  }

  private static Reply describe(String name, Address address, String role, Sentinel sentinel) {
    String fields =
        "name %s ip %s port %s flags %s role-reported %<s num-slaves 0 num-other-sentinels %s"
            .formatted(name, address.host(), address.port(), role, sentinel.others().size());
    return new Reply.MapOf(Stream.of(fields.split(" ")).map(Reply::of).toList());
  }
}
