package io.trefoil.core.map.council;

import io.trefoil.core.map.protocol.MapMessage.Answered;
import io.trefoil.core.model.NodeId;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.Supplier;

/// The operators' commands that this steward has answered. One that comes again gets the same
/// answer and does nothing: its sender may have missed the answer, or somebody repeats a recorded
/// packet. They are remembered for as long as the nonce in them is valid.
final class AnsweredCommands {

  /// More are not remembered. Until the oldest is forgotten, a new command gets no answer and does
  /// nothing. Its sender repeats it.
  static final int MAX_COMMANDS = 10_000;

  /// The one that was asked for longest ago comes first.
  private final LinkedHashMap<Given, Answer> answers = new LinkedHashMap<>();

  private record Given(NodeId by, long number) {}

  private record Answer(Answered answered, long nanos) {}

  /// Answers a command.
  ///
  /// @param first carries the command out when it comes for the first time; empty if it is under
  ///   way
  /// @return empty if there is no answer yet
  Optional<Answered> answer(
      NodeId by, long number, Supplier<Optional<Answered>> first, long nanos) {
    forgetOld(nanos);
    var given = new Given(by, number);
    var known = Optional.ofNullable(answers.get(given)).map(Answer::answered);
    if (known.isEmpty() && answers.size() >= MAX_COMMANDS) {
      return Optional.empty();
    }
    var answer = known.or(first);
    answer.ifPresent(answered -> answers.putLast(given, new Answer(answered, nanos)));
    return answer;
  }

  private void forgetOld(long nanos) {
    while (!answers.isEmpty()
        && nanos - answers.firstEntry().getValue().nanos > Nonce.MAX_AGE.toNanos()) {
      answers.pollFirstEntry();
    }
  }
}
