package io.trefoil.client.http;

import io.trefoil.client.RequestProblem;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Which node a request asks next, when, and for how long. In a <i>round</i>, each node is asked
 * once. Rounds are separated by growing pauses ({@link RetryPolicy}), or by the longest {@code
 * Retry-After} of the last round.
 *
 * <p>All points in time are values of {@link System#nanoTime}, which this class does not read.
 */
final class Rounds {
  private final Nodes nodes;
  private final RetryPolicy policy;
  private final double jitter = RetryPolicy.jitter();

  /** The nodes that are still to be asked in this round, the next one first. */
  private final Deque<Node> round;

  /** The nodes of the client when this request last looked. */
  private List<Node> known;

  private long deadline;

  /** No new round begins after this time. */
  private long lastRoundAt;

  private int number;
  private long pauseEnd;
  private Duration requestedPause = Duration.ZERO;
  private boolean hasReconnected;

  Rounds(Nodes nodes, List<Node> first, RetryPolicy policy, long now) {
    this.nodes = nodes;
    this.policy = policy;
    this.round = new ArrayDeque<>(first);
    this.known = nodes.all;
    this.deadline = policy.deadline(now);
    this.lastRoundAt = policy.lastRoundAt(now, nodes.areLost);
    this.pauseEnd = now;
  }

  /** The number of this round, from 0. */
  int number() {
    return number;
  }

  long deadline() {
    return deadline;
  }

  /** The nanoseconds until the deadline. */
  long left(long now) {
    return deadline - now;
  }

  /** The nanoseconds until this round's first attempt may begin; 0 if it may. */
  long pause(long now) {
    return Math.max(0, pauseEnd - now);
  }

  /** Whether all nodes of this round have been asked. */
  boolean isRoundOver() {
    return round.isEmpty();
  }

  boolean isLastRound(long now) {
    return now - lastRoundAt >= 0;
  }

  /** Whether another node will be asked, in this round or in a later one. */
  boolean hasMore(long now) {
    return !isRoundOver() || !isLastRound(now);
  }

  /**
   * Begins the next round and the pause before it, unless it would have no node.
   *
   * @param busy the nodes that it leaves out
   */
  void begin(List<String> keys, List<Node> busy, long now) {
    round.addAll(nodes.order(keys, policy.isBulk()));
    round.removeAll(busy);
    if (!round.isEmpty()) {
      pauseEnd = now + RetryPolicy.pause(number++, requestedPause).toNanos();
      requestedPause = Duration.ZERO;
    }
  }

  /** An attempt may have found further addresses of its host name. They join the current round. */
  void addNewNodes() {
    List<Node> all = nodes.all;
    if (all != known) {
      all.stream()
          .filter(node -> !known.contains(node) && !round.contains(node))
          .forEach(round::addLast);
      known = all;
    }
  }

  /**
   * The next node of the round that has not asked for a pause; empty if the request must wait.
   * Waiting for a paused node is better than turning to a suspect one, which may be frozen.
   *
   * <p>A request spends at most half of its time on pauses that other requests were asked for.
   * Otherwise the client's bulk work could keep a lock's renewal from ever being sent.
   */
  Optional<Node> next(long now) {
    boolean canWait = left(now) > policy.timeout().toNanos() / 2;
    for (Node node : round) {
      if (!(canWait && node.isPaused(jitter)) && (node == round.getFirst() || !node.isSuspect())) {
        return Optional.of(node);
      }
    }
    return Optional.empty();
  }

  /** Takes a node out of this round. */
  void asked(Node node) {
    round.remove(node);
  }

  void askNext(Node node) {
    round.addFirst(node);
  }

  void askLast(Node node) {
    round.addLast(node);
  }

  /** Takes note of the pause that a failure asks for. */
  void heed(RequestProblem problem) {
    if (problem.retryAfter().compareTo(requestedPause) > 0) {
      requestedPause = problem.retryAfter();
    }
  }

  /**
   * A connect timeout also occurs when this process was stalled. Nothing was sent, so if this was
   * the last node of the round, it is tried once more.
   */
  void connectTimedOut(Node node) {
    if (round.isEmpty() && !hasReconnected) {
      hasReconnected = true;
      askNext(node);
    }
  }

  /** Lets the timeouts count from this time, if that gives the request longer. */
  void restartTimeouts(long start) {
    if (policy.deadline(start) - deadline > 0) {
      deadline = policy.deadline(start);
      lastRoundAt = policy.lastRoundAt(start, /* areNodesLost= */ false);
    }
  }
}
