package io.trefoil.service;

import java.time.Duration;
import java.util.function.LongSupplier;

/// The parts of the heap that clients can make a node hold, whatever their protocol.
///
/// @param uploads bodies of requests, until they are answered
/// @param reads values for batches, listings and polls, while the answer is made. That takes
///   several times their size
/// @param answers answers that clients have not read
/// @param files the same for what needs no token, such as static files
/// @param pipelines requests that were sent before the answers to earlier ones
public record ClientMemory(
    Budget uploads, Budget reads, Budget answers, Budget files, Budget pipelines) {

  /// An answer of at most so many bytes is never refused for lack of memory.
  public static final int SMALL_ANSWER = 16 << 10;

  /// How long a client may take to send a value.
  public static final Duration UPLOAD_TIME = Duration.ofSeconds(30);

  /// The budgets for a heap of so many bytes.
  public static ClientMemory of(long heap, LongSupplier clock) {
    return new ClientMemory(
        Budget.ofBytes("uploads", heap / 8, clock),
        Budget.ofBytes("reads", heap / 16, clock),
        Budget.ofBytes("unread-answers", heap / 8, clock),
        Budget.ofBytes("static-files", heap / 32, clock),
        Budget.ofBytes("pipelined-requests", heap / 8, clock));
  }

  /// Makes room for an answer. The protocol counts it when it is written.
  ///
  /// @throws ProblemException if it is large, and the client has left too much unread
  public void admitAnswer(String client, long bytes) {
    if (bytes > SMALL_ANSWER) {
      answers.take(client, bytes).close();
    }
  }
}
