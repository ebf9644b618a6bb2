package io.trefoil.resp;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.Reply;
import java.util.List;

/// What is left to do for a command that can be part of a program.
public sealed interface CommandPlan {
  /// It runs as this command of [io.trefoil.redis.program.Program#COMMANDS].
  ///
  /// @param words the name, then all arguments
  record Run(List<Bytes> words) implements CommandPlan {}

  /// It has its reply already.
  record Answered(Reply reply) implements CommandPlan {}
}
