package io.trefoil.service;

import io.trefoil.runtime.settings.MemoryPlan.Share;
import java.time.Duration;

/// The budgets for the heap memory that clients can make a node hold, shared by all protocols
/// (decisions 0058 and 0075).
///
/// @param requests bodies of requests and Redis commands, until they are answered
/// @param answers answers, from when their values are read until their client has received them
/// @param unauthenticated requests and answers for which no token has been checked, such as static
///   files. They have their own budget, so that they take nothing from clients with a token
/// @param subscriptions those of Redis clients, which stay for as long as their clients like
public record ClientMemory(
    Budget requests, Budget answers, Budget unauthenticated, Budget subscriptions) {

  /// A request or answer of at most this many bytes is *small*. Large ones leave room for it.
  public static final int SMALL_BYTES = 16 << 10;

  /// How long a client may take to send a value.
  public static final Duration UPLOAD_TIME = Duration.ofSeconds(30);

  /// The budgets with their shares of a heap.
  ///
  /// @param heap the size of the heap in bytes
  public static ClientMemory of(long heap) {
    return new ClientMemory(
        Budget.ofBytes("request-memory", Share.REQUESTS.of(heap)),
        Budget.ofBytes("answer-memory", Share.ANSWERS.of(heap)),
        Budget.ofBytes("unauthenticated-memory", Share.UNAUTHENTICATED.of(heap)),
        Budget.ofBytes("subscription-memory", Share.SUBSCRIPTIONS.of(heap)));
  }

  /// Checks that an answer fits the budget for answers. Nothing stays reserved: the protocol counts
  /// the answer when it writes it.
  ///
  /// @throws ProblemException if the answer is not small, and does not fit
  public void admitAnswer(String client, long bytes) {
    if (bytes > SMALL_BYTES) {
      answers.take(client, bytes).close();
    }
  }
}
