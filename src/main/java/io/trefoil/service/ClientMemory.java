package io.trefoil.service;

import io.trefoil.core.memory.Allowance;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.memory.MemoryUse;
import java.time.Duration;

/// The parts of the [MemoryPool] that the ports use, shared by all protocols.
///
/// @param requests bodies of requests and Redis commands, until they are answered
/// @param answers answers, from when their values are read until their client has received them
/// @param unauthenticated requests and answers for which no token has been checked, such as static
///   files. They have their own budget, so that they take nothing from clients with a token
/// @param subscriptions those of Redis clients, which stay for as long as their clients like
/// @param connections connections, the heads of their requests, and streams of HTTP/2
/// @param scripts the cache of scripts, which belongs to no client
public record ClientMemory(
    Budget requests,
    Budget answers,
    Budget unauthenticated,
    Budget subscriptions,
    Budget connections,
    Allowance scripts) {

  /// A request or answer of at most this many bytes is *small*. Large ones leave room for it.
  public static final int SMALL_BYTES = 16 << 10;

  /// How long a client may take to send a value.
  public static final Duration UPLOAD_TIME = Duration.ofSeconds(30);

  /// The budgets within a pool.
  public static ClientMemory of(MemoryPool pool) {
    Budget reserve = Budget.ofReserve(pool.open(MemoryUse.RESERVE));
    return new ClientMemory(
        Budget.ofBytes("request-memory", pool.open(MemoryUse.REQUESTS)).withReserve(reserve),
        Budget.ofBytes("answer-memory", pool.open(MemoryUse.ANSWERS)).withReserve(reserve),
        Budget.ofBytes("unauthenticated-memory", pool.open(MemoryUse.UNAUTHENTICATED))
            .withReserve(reserve),
        Budget.ofBytes("subscription-memory", pool.open(MemoryUse.SUBSCRIPTIONS)),
        Budget.ofEqualParts("connection-memory", pool.open(MemoryUse.CONNECTIONS))
            .withReserve(reserve),
        pool.open(MemoryUse.SCRIPTS));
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
