package io.trefoil.core.register.replica;

import io.trefoil.core.clock.AnswerTimes;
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

/// Sends the answers that carry a value. A coordinator cannot know that an answer is large, so it
/// repeats its question while the answer is still on its way. Such a question is not answered
/// again: each copy of the value would make the next answers later.
final class LargeAnswers {

  /// How many answers are remembered.
  private static final int CAPACITY = 1_024;

  private record Question(NodeId coordinator, RoundId roundId) {}

  /// @param waitNanos how long after that time the answer counts as lost
  private record Sent(long nanos, long waitNanos) {}

  private final SequencedMap<Question, Sent> sent = new LinkedHashMap<>();

  /// Sends an answer, unless it may be on its way. That time doubles with each repetition.
  ///
  /// @param record the one in the answer
  void send(Peer to, Answer answer, Optional<Record> record, RegisterTurn turn) {
    int bytes = record.isPresent() ? record.get().valueBytes() : 0;
    bytes +=
        answer instanceof RegisterMessage.Promised promise ? promise.dedupState().replyBytes() : 0;
    long transferNanos = Duration.ofMillis(Value.transferMillis(bytes)).toNanos();
    if (transferNanos < AnswerTimes.MIN_NANOS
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
