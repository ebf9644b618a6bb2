package io.trefoil.client.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.BiConsumer;

/**
 * One sending of a request to one node, alone or in a {@link SharedRequest}. It may have to wait
 * first. Thread-safe.
 */
final class Attempt {
  final long startedAt = System.nanoTime();
  final Node node;
  final HttpCall call;

  /** Sends it alone. */
  final Exchange exchange;

  /** Whether it has taken a token of the {@link RetryBudget}. */
  final boolean hasToken;

  /** When its caller stops waiting, as a {@link System#nanoTime}. */
  final long deadline;

  /** Runs when it has its answer. */
  volatile Runnable onEnd = () -> {};

  private final BiConsumer<Attempt, Answer> then;

  private enum State {
    WAITING,
    SENT,
    /** It will not be sent, or not once more. */
    GIVEN_UP
  }

  @GuardedBy("this")
  private State state = State.WAITING;

  @GuardedBy("this")
  private long sentAt;

  /** Tells whoever has sent it that nobody waits for the answer any more. */
  @GuardedBy("this")
  private Runnable onAbandon = () -> {};

  Attempt(
      Nodes nodes,
      Node node,
      HttpCall call,
      ClusterBinding.Cluster cluster,
      boolean hasToken,
      long deadline,
      BiConsumer<Attempt, Answer> then) {
    this.node = node;
    this.call = call;
    this.exchange = new Exchange(nodes, node, call, cluster);
    this.hasToken = hasToken;
    this.deadline = deadline;
    this.then = then;
  }

  /**
   * Call this before the request is sent. Returns false if it was given up.
   *
   * @param abandoned runs if its caller stops waiting afterwards
   */
  synchronized boolean begin(Runnable abandoned) {
    if (state != State.WAITING) {
      return false;
    }
    state = State.SENT;
    sentAt = System.nanoTime();
    onAbandon = abandoned;
    return true;
  }

  /** Lets it wait again, because sending it has certainly changed nothing. */
  synchronized void unsend() {
    state = state == State.SENT ? State.WAITING : state;
  }

  void end(Answer answer) {
    if (call.isShareable() && answer instanceof Answer.Done) {
      node.sharing.ifPresent(sharing -> sharing.served(this));
    }
    then.accept(this, answer);
    onEnd.run();
  }

  /** The nanoseconds since the request was sent; 0 while it waits. */
  synchronized long nanosUnderWay() {
    return state == State.WAITING ? 0 : System.nanoTime() - sentAt;
  }

  /** Keeps the request from being sent. Returns false if it is too late for that. */
  synchronized boolean withdraw() {
    boolean isWaiting = state == State.WAITING;
    state = isWaiting ? State.GIVEN_UP : state;
    return isWaiting;
  }

  /** Stops waiting for the answer. */
  void abandon() {
    Runnable abandoned;
    synchronized (this) {
      state = State.GIVEN_UP;
      abandoned = onAbandon;
    }
    abandoned.run();
  }
}
