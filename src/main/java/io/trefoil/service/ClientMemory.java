package io.trefoil.service;

import java.time.Duration;
import java.util.function.LongSupplier;

/// The budgets for the heap memory that clients can make a node hold, shared by all protocols
/// (decisions 0058 and 0075).
///
/// @param uploads bodies of requests, until they are answered
/// @param reads values for batches, listings and long polls, while their answer is built. Building
///   it takes several times their size
/// @param answers answers that were written, but that their clients have not read yet
/// @param files unread answers to requests that need no token, such as static files. They have
///   their own budget, so that unauthenticated clients cannot displace other answers
/// @param pipelines requests that a client has sent before its earlier ones were answered
public record ClientMemory(
    Budget uploads, Budget reads, Budget answers, Budget files, Budget pipelines) {

  /// An answer of at most this many bytes is never refused for lack of memory.
  public static final int SMALL_ANSWER = 16 << 10;

  /// How long a client may take to send a value.
  public static final Duration UPLOAD_TIME = Duration.ofSeconds(30);

  /// Divides a heap into the budgets.
  ///
  /// @param heap the size of the heap in bytes
  /// @param clock monotonic time in nanoseconds
  public static ClientMemory of(long heap, LongSupplier clock) {
    return new ClientMemory(
        Budget.ofBytes("uploads", heap / 8, clock),
        Budget.ofBytes("reads", heap / 16, clock),
        Budget.ofBytes("unread-answers", heap / 8, clock),
        Budget.ofBytes("static-files", heap / 32, clock),
        Budget.ofBytes("pipelined-requests", heap / 8, clock));
  }

  /// Checks that an answer fits the budget for unread answers, and evicts stalled answers if
  /// needed. Nothing stays reserved: the protocol counts the answer when it writes it.
  ///
  /// @throws ProblemException if the answer is larger than [#SMALL_ANSWER] and does not fit
  public void admitAnswer(String client, long bytes) {
    if (bytes > SMALL_ANSWER) {
      answers.take(client, bytes).close();
    }
  }
}
