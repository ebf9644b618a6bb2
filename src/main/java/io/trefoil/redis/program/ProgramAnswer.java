package io.trefoil.redis.program;

import io.trefoil.redis.KeyName;
import io.trefoil.redis.LargeValue;
import io.trefoil.redis.Publication;
import io.trefoil.redis.Reply;
import java.util.List;

/// How a [Program] ended. Only with [Replies] has it taken effect.
public sealed interface ProgramAnswer {
  /// All commands have run.
  ///
  /// @param replies one for each command
  /// @param publications the messages of its scripts, in their order
  /// @param largeValues what the operator should learn, even if the client ignores its errors
  record Replies(
      List<Reply.Encoded> replies, List<Publication> publications, List<LargeValue> largeValues)
      implements ProgramAnswer {}

  /// The program has exceeded a limit, or used a key that it may not use.
  ///
  /// @param error begins with a code, such as `ERR`
  record Failed(String error) implements ProgramAnswer {}

  /// The program ran at the proposer of one key, and needs another key.
  record NeedsKey(KeyName key) implements ProgramAnswer {}
}
