package io.trefoil.simulation.workload;

import java.util.Optional;

/// The operations that clients do in a run, and the check of their results.
public interface Workload {

  /// Starts the clients.
  void start(Clients clients);

  /// Whether the clients have finished.
  boolean isDone();

  /// Called after all faults are healed and the clients have stopped: sends the operations needed
  /// for the check. Every operation must succeed now.
  void finish(Clients clients);

  /// Called after that: the error as one message; empty if there is none. The check of
  /// linearizability is separate.
  Optional<String> check();
}
