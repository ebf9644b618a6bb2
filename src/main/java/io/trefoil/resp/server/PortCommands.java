package io.trefoil.resp.server;

import io.smallrye.mutiny.Uni;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.Reply;
import io.trefoil.redis.program.Program;
import io.trefoil.resp.CommandPlan;
import io.trefoil.resp.PortCommand;
import io.trefoil.resp.RespTransaction;
import io.trefoil.resp.Session;
import io.trefoil.resp.codec.ReceivedCommand;
import io.trefoil.resp.connection.ConnectionCommands;
import io.trefoil.resp.connection.NotOffered;
import io.trefoil.resp.connection.ServerCommands;
import io.trefoil.resp.keyspace.KeyspaceCommands;
import io.trefoil.resp.pubsub.PubSubCommands;
import io.trefoil.resp.pubsub.SentinelCommands;
import io.trefoil.resp.scripting.ScriptingCommands;
import jakarta.inject.Singleton;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The table of all commands of the port.
@Singleton
public final class PortCommands {

  /// The commands that change something without being part of a program.
  private static final Set<String> WRITING =
      Set.of("EXEC", "FLUSHALL", "FLUSHDB", "PUBLISH", "SPUBLISH");

  private final Map<String, PortCommand> byName = new LinkedHashMap<>();

  /// Fills the table. A later command replaces an earlier one of the same name.
  public PortCommands() {
    add(Program.COMMANDS.all().stream().map(PortCommands::ofProgram).toList());
    add(KeyspaceCommands.commands());
    add(new ScriptingCommands().commands());
    add(RespTransaction.commands());
    add(PubSubCommands.commands());
    add(SentinelCommands.commands());
    add(ConnectionCommands.commands());
    add(new ServerCommands(byName).commands());
  }

  private void add(List<PortCommand> commands) {
    commands.forEach(command -> byName.put(command.name(), command));
  }

  private static PortCommand ofProgram(CommandSpec spec) {
    return PortCommand.planned(
        spec.name(),
        spec.arity(),
        spec.group(),
        (_, words) -> Uni.createFrom().item(new CommandPlan.Run(words)));
  }

  /// All commands.
  public List<PortCommand> all() {
    return List.copyOf(byName.values());
  }

  /// Whether a command would now run as part of a program.
  boolean isOfProgram(Session session, ReceivedCommand received) {
    return !session.isInMulti()
        && received.refusal().isEmpty()
        && byName.get(received.words().getFirst().upper()) instanceof PortCommand command
        && command.body() instanceof PortCommand.Planned;
  }

  /// Finds out what a command needs, or queues it in a transaction. Throws or fails if it is
  /// refused.
  Uni<CommandWork> prepare(Session session, ReceivedCommand received) {
    if (received.refusal().isPresent()) {
      throw received.refusal().get();
    }
    List<Bytes> words = received.words();
    PortCommand command = byName.get(words.getFirst().upper());
    if (command == null) {
      throw NotOffered.command(words);
    }
    if (!command.accepts(words.size())) {
      throw CommandException.arity(command.name());
    }
    session.begin(command);
    return ConnectionCommands.OPEN.contains(command.name())
        ? work(session, command, received)
        : session.authenticated(() -> work(session, command, received));
  }

  private static Uni<CommandWork> work(
      Session session, PortCommand command, ReceivedCommand received) {
    List<Bytes> words = received.words();
    PubSubCommands.check(session, command, words);
    if (session.isInMulti() && !command.is(PortCommand.InMulti.NOT_QUEUED)) {
      Reply queued = session.transaction().queue(command, words, received.bytes());
      return Uni.createFrom().item(CommandWork.answered(queued));
    }
    return switch (command.body()) {
      // A rate limit could delay or refuse one message, and let the next one pass.
      case PortCommand.Alone(var function, _)
          when command.name().endsWith("PUBLISH") && !session.keys().hasRateLimit() ->
          Uni.createFrom()
              .item(
                  new CommandWork.Publish(
                      () -> session.counted(command, () -> function.apply(session, words))));
      case PortCommand.Alone(var function, _) ->
          Uni.createFrom()
              .item(
                  new CommandWork.Alone(
                      WRITING.contains(command.name()),
                      () -> session.counted(command, () -> function.apply(session, words))));
      case PortCommand.Planned(var function) ->
          function.apply(session, words).map(plan -> CommandWork.of(session, plan));
    };
  }
}
