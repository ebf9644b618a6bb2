package io.trefoil.core.register.replica;

import io.trefoil.core.clock.RttEstimator;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Answer;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/// Suppresses duplicates of large answers.
///
/// A node that reads a key cannot know that the value is large. It repeats its request after the
/// usual short timeout, while the answer is still being transferred. Answering each repetition
/// would queue the same value many times, which delays all other answers and causes yet more
/// repetitions. So a repeated request is ignored while the earlier answer may still be on its way.
final class LargeAnswers {

  /// How many of the most recent large answers are remembered.
  private static final int CAPACITY = 1_024;

  private record Question(NodeId coordinator, RoundId roundId) {}

  /// @param nanos when the answer was sent, on the monotonic clock
  /// @param waitNanos how long after that the answer is considered lost
  private record Sent(long nanos, long waitNanos) {}

  private final SequencedMap<Question, Sent> sent = new LinkedHashMap<>();

  /// Sends an answer, unless it is large and was already sent within its estimated transfer time.
  /// That time doubles whenever the answer is sent again.
  ///
  /// @param record the record that the answer contains
  void send(Peer to, Answer answer, Optional<Record> record, RegisterTurn turn) {
    int bytes = record.isPresent() ? record.get().payloadBytes() : 0;
    bytes +=
        answer instanceof RegisterMessage.Promised promise ? promise.dedupState().replyBytes() : 0;
    long transferNanos = Duration.ofMillis(Value.transferMillis(bytes)).toNanos();
    if (transferNanos < RttEstimator.MIN_NANOS
        || isDue(new Question(to.id(), answer.roundId()), transferNanos, turn.nanos())) {
      turn.send(to, answer);
    }
  }

  private boolean isDue(Question question, long transferNanos, long nowNanos) {
    Sent last = sent.get(question);
    if (last != null && nowNanos - last.nanos < last.waitNanos) {
      return false;
    }
    sent.putLast(question, new Sent(nowNanos, last == null ? transferNanos : 2 * last.waitNanos));
    if (sent.size() > CAPACITY) {
      sent.pollFirstEntry();
    }
    return true;
  }
}
