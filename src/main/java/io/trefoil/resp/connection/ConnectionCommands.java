package io.trefoil.resp.connection;

import static io.trefoil.redis.CommandGroup.CONNECTION;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.smallrye.mutiny.Uni;
import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Numbers;
import io.trefoil.redis.Reply;
import io.trefoil.resp.ErrorReplies;
import io.trefoil.resp.PortCommand;
import io.trefoil.resp.PortCommand.InMulti;
import io.trefoil.resp.Session;
import io.trefoil.service.StoredKeys;
import io.trefoil.service.problem.ProblemKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// The commands that set up a connection.
public final class ConnectionCommands {

  /// The commands that need no token.
  public static final Set<String> OPEN = Set.of("AUTH", "HELLO", "QUIT", "RESET");

  /// An idle connection keeps its name, and no budget counts it.
  private static final int MAX_NAME_LENGTH = 1024;

  private static final Reply PONG = new Reply.Status("PONG");

  private ConnectionCommands() {}

  /// All of them.
  public static List<PortCommand> commands() {
    return List.of(
        PortCommand.of("HELLO", -1, CONNECTION, ConnectionCommands::hello).inMulti(InMulti.REFUSED),
        PortCommand.of("AUTH", -2, CONNECTION, ConnectionCommands::auth).inMulti(InMulti.REFUSED),
        PortCommand.local("SELECT", 2, CONNECTION, ConnectionCommands::select)
            .inMulti(InMulti.REFUSED),
        PortCommand.local("PING", -1, CONNECTION, ConnectionCommands::ping),
        PortCommand.local("ECHO", 2, CONNECTION, (_, words) -> Reply.of(words.get(1))),
        PortCommand.local("CLIENT", -2, CONNECTION, ConnectionCommands::client),
        PortCommand.local("QUIT", -1, CONNECTION, (session, _) -> quit(session))
            .inMulti(InMulti.NOT_QUEUED),
        PortCommand.local("RESET", 1, CONNECTION, (session, _) -> reset(session))
            .inMulti(InMulti.NOT_QUEUED));
  }

  private static Uni<Reply> hello(Session session, List<Bytes> words) {
    var arguments = new Arguments(words, 1);
    int protocol = arguments.hasNext() ? protocol(arguments.next()) : session.protocol();
    Bytes token = null;
    Optional<Bytes> name = session.name();
    while (arguments.hasNext()) {
      if (arguments.remaining() >= 3 && arguments.accept("AUTH")) {
        arguments.next();
        token = arguments.next();
      } else if (arguments.remaining() >= 2 && arguments.accept("SETNAME")) {
        name = name(arguments.next(), "Client names");
      } else {
        throw new CommandException(
            "ERR Syntax error in HELLO option " + ErrorReplies.quoted(arguments.next()));
      }
    }
    Optional<Bytes> chosen = name;
    Supplier<Uni<Reply>> greet = () -> Uni.createFrom().item(greet(session, protocol, chosen));
    return token == null
        ? session.authenticated(greet)
        : authenticate(session, token).chain(greet::get);
  }

  private static int protocol(Bytes word) {
    long version =
        Numbers.parseLong(word)
            .orElseThrow(
                () ->
                    new CommandException("ERR Protocol version is not an integer or out of range"));
    if (version != 2 && version != 3) {
      throw new CommandException("NOPROTO unsupported protocol version");
    }
    return (int) version;
  }

  private static Reply greet(Session session, int protocol, Optional<Bytes> name) {
    session.protocol(protocol);
    session.name(name);
    return new Reply.MapOf(
        List.of(
            Reply.of("server"), Reply.of("redis"),
            Reply.of("version"), Reply.of(ServerCommands.REDIS_VERSION),
            Reply.of("proto"), Reply.of(protocol),
            Reply.of("id"), Reply.of(session.id()),
            Reply.of("mode"), Reply.of("standalone"),
            Reply.of("role"), Reply.of("master"),
            Reply.of("modules"), Reply.array()));
  }

  /// The token says who the client is, so a user's name is ignored.
  private static Uni<Reply> auth(Session session, List<Bytes> words) {
    if (words.size() > 3) {
      throw CommandException.syntax();
    }
    return authenticate(session, words.getLast());
  }

  private static Uni<Reply> authenticate(Session session, Bytes token) {
    return session
        .authenticate(new String(token.array(), UTF_8))
        .replaceWith(Reply.OK)
        .onFailure(failure -> ErrorReplies.is(failure, ProblemKind.UNAUTHENTICATED))
        .transform(failure -> new CommandException("WRONGPASS " + failure.getMessage()));
  }

  private static Reply select(Session session, List<Bytes> words) {
    long database = Numbers.toLong(words.get(1));
    if (database < 0 || database >= StoredKeys.DATABASES) {
      throw new CommandException("ERR DB index is out of range");
    }
    session.select((int) database);
    return Reply.OK;
  }

  private static Reply ping(Session session, List<Bytes> words) {
    if (words.size() > 2) {
      throw CommandException.arity("ping");
    }
    session.requireServing(); // Health checks and pools must learn that another node is needed.
    if (session.isOnlyListening()) {
      return Reply.bulks(List.of(Bytes.of("pong"), words.size() == 1 ? Bytes.EMPTY : words.get(1)));
    }
    return words.size() == 1 ? PONG : Reply.of(words.get(1));
  }

  private static Reply client(Session session, List<Bytes> words) {
    String subcommand = words.get(1).upper();
    int arity =
        switch (subcommand) {
          case "ID", "GETNAME", "INFO" -> 2;
          case "SETNAME" -> 3;
          case "SETINFO" -> 4;
          case "TRACKING", "CACHING" ->
              throw NotOffered.because("CLIENT " + subcommand, NotOffered.NO_MESSAGES);
          default -> throw NotOffered.subcommand(words, "ID, INFO, GETNAME, SETNAME and SETINFO");
        };
    if (words.size() != arity) {
      throw CommandException.arity("client|" + subcommand);
    }
    return switch (subcommand) {
      case "ID" -> Reply.of(session.id());
      case "GETNAME" -> Reply.of(session.name());
      case "INFO" -> describe(session);
      case "SETINFO" -> setLibrary(session, words.get(2), words.get(3));
      default -> {
        session.name(name(words.get(2), "Client names"));
        yield Reply.OK;
      }
    };
  }

  private static Reply describe(Session session) {
    return new Reply.Verbatim(
        "id=%d addr=%s name=%s db=%d resp=%d\n"
            .formatted(
                session.id(),
                session.address(),
                session.name().map(Bytes::text).orElse(""),
                session.database(),
                session.protocol()));
  }

  /// The name of the library decides how the time for a pipeline is counted.
  private static Reply setLibrary(Session session, Bytes attribute, Bytes value) {
    if (!attribute.is("LIB-NAME") && !attribute.is("LIB-VER")) {
      throw new CommandException("ERR Unrecognized option " + ErrorReplies.quoted(attribute));
    }
    name(value, attribute.text());
    if (attribute.is("LIB-NAME")) {
      session.clock().library(value.text());
    }
    return Reply.OK;
  }

  private static Optional<Bytes> name(Bytes word, String what) {
    if (word.length() > MAX_NAME_LENGTH) {
      throw new CommandException(
          "ERR %s cannot have more than %d bytes.".formatted(what, MAX_NAME_LENGTH));
    }
    if (word.text().chars().anyMatch(letter -> letter <= ' ' || letter > '~')) {
      throw new CommandException(
          "ERR " + what + " cannot contain spaces, newlines or special characters.");
    }
    return word.length() == 0 ? Optional.empty() : Optional.of(word);
  }

  private static Reply quit(Session session) {
    session.quit();
    return Reply.OK;
  }

  private static Reply reset(Session session) {
    session.reset();
    return new Reply.Status("RESET");
  }
}
