package io.trefoil.simulation.workload;

import java.time.Duration;
import java.util.Optional;

/// The operations that clients do in a run, and the check of their results.
public interface Workload {

  /// Starts the clients.
  void start(Clients clients);

  /// How long the clients must work until all their checks have been made. A run gives them this
  /// time even if its faults end sooner, and [#check] fails if it did not.
  default Duration minDuration() {
    return Duration.ZERO;
  }

  /// Whether the clients have finished.
  boolean isDone();

  /// Called after all faults are healed and the clients have stopped: sends the operations needed
  /// for the check. Every operation must succeed now.
  void finish(Clients clients);

  /// Called after that: the error as one message; empty if there is none. The check of
  /// linearizability is separate.
  Optional<String> check();
}
