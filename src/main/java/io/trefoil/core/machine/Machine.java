package io.trefoil.core.machine;

/// One protocol as a pure state machine: an input and the time go in, effects come out. It does
/// nothing else. The same machine runs in production and in the simulator (decision 0002).
///
/// @param <M> the protocol's messages
/// @param <A> its alarms
/// @param <W> what it writes to disk
public interface Machine<M, A, W> {

  /// Handles one input.
  ///
  /// @param input the input
  /// @param now the time
  /// @param out receives the effects, in order
  void on(Input<M, A> input, Now now, Sink<M, A, W> out);
}
