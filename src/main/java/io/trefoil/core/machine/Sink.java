package io.trefoil.core.machine;

/// Takes a machine's effects in the order they are emitted.
@FunctionalInterface
public interface Sink<M, A, W> {

  /// Takes one effect.
  void emit(Effect<M, A, W> effect);

  /// Whether anybody consumes [Event.Step] and [Event.ReplicaServed]. If not, a machine can skip
  /// creating these events, of which there are several for each operation.
  default boolean followsOperations() {
    return true;
  }
}
