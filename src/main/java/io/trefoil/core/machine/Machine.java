package io.trefoil.core.machine;

import io.trefoil.core.model.Check;

/// One protocol as a deterministic state machine: an input and the time go in, and effects come
/// out. A machine does no I/O, reads no clock and starts no thread, so the same code runs in
/// production and in the simulator. It is not thread-safe; its host calls it for one input at a
/// time.
///
/// Each protocol has sealed types for its messages, timers and writes, which makes every `switch`
/// exhaustive. On the class path, a sealed type cannot permit types of another package. So this
/// interface is generic in these three types, and `core.node` wraps them.
///
/// @param <M> the protocol's messages
/// @param <A> its alarms
/// @param <W> what it writes to disk
public interface Machine<M, A, W> {

  /// Handles one input, without blocking.
  ///
  /// @param now the time at which the input is handled
  /// @param out receives the effects, in order
  /// @throws Check.Broken if an invariant is broken. The machine must not be used afterwards
  void on(Input<M, A> input, Now now, Sink<M, A, W> out);
}
