package io.trefoil.resp.codec;

import io.trefoil.redis.Bytes;
import io.trefoil.service.Budget;
import io.trefoil.service.problem.ProblemException;
import java.util.List;
import java.util.Optional;

/// A command that has arrived whole. It must be [released][#release] when it is answered.
///
/// @param words its name, then its arguments; at most the name if it is refused
/// @param bytes about the memory that it takes
/// @param upload where that memory is counted; empty for a small command
/// @param refusal why it was skipped: it is too large, or there was no memory
public record ReceivedCommand(
    List<Bytes> words,
    int bytes,
    Optional<Budget.Hold> upload,
    Optional<ProblemException> refusal) {

  /// Whether it is an empty line or array, which gets no reply.
  public boolean isBlank() {
    return words.isEmpty() && refusal.isEmpty();
  }

  /// The memory that it takes and that no budget counts yet.
  public int uncountedBytes() {
    return upload.isPresent() ? 0 : bytes;
  }

  /// Gives its memory back.
  public void release() {
    upload.ifPresent(Budget.Hold::close);
  }
}
