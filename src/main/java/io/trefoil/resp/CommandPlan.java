package io.trefoil.resp;

import io.trefoil.redis.Reply;
import java.util.List;
import java.util.function.Function;

/// A client's command as commands on one key each.
///
/// @param combine makes the client's reply from those of the parts, which are [Reply.Encoded]
public record CommandPlan(List<KeyCommand> parts, Function<List<Reply>, Reply> combine) {

  /// A command that is its only part.
  public static CommandPlan of(KeyCommand command) {
    return new CommandPlan(List.of(command), List::getFirst);
  }

  /// A command that needs no key.
  public static CommandPlan of(Reply reply) {
    return new CommandPlan(List.of(), _ -> reply);
  }
}
