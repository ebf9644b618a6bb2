package io.trefoil.resp.server;

import io.smallrye.mutiny.Uni;
import io.trefoil.redis.Reply;
import io.trefoil.resp.AllowedCommand;
import io.trefoil.resp.CommandPlan;
import io.trefoil.resp.ManyKeys;
import io.trefoil.resp.ProgramCall;
import io.trefoil.resp.Session;
import java.util.List;
import java.util.function.Supplier;

/// What is left to do for a command that was accepted.
sealed interface CommandWork {

  /// It needs one key, and can share an operation with its neighbours.
  record OnKey(AllowedCommand command) implements CommandWork {}

  /// It runs when all earlier commands have ended, and later ones wait for it.
  ///
  /// @param writes whether it may change something, so that its outcome can be unknown
  record Alone(boolean writes, Supplier<Uni<Reply>> run) implements CommandWork {}

  /// It waits for earlier commands as [Alone] does, but not for other messages. Broadcasts keep
  /// their order, so neighbours can be under way together.
  record Publish(Supplier<Uni<Reply>> run) implements CommandWork {}

  /// The work of a command that has its reply already.
  static CommandWork answered(Reply reply) {
    return new Alone(false, () -> Uni.createFrom().item(reply));
  }

  static CommandWork of(Session session, CommandPlan plan) {
    return switch (plan) {
      case CommandPlan.Answered(Reply reply) -> answered(reply);
      case CommandPlan.Run(var words) when ManyKeys.accepts(words) ->
          new Alone(ManyKeys.writes(words), () -> ManyKeys.run(session, words));
      case CommandPlan.Run(var words) -> {
        AllowedCommand command = session.allow(words);
        yield command.keys().size() == 1
            ? new OnKey(command)
            : new Alone(
                command.spec().writes(),
                () -> ProgramCall.neighbours(session, List.of(command)).map(List::getFirst));
      }
    };
  }
}
