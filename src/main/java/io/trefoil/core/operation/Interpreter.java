package io.trefoil.core.operation;

import io.trefoil.core.model.Record;
import java.util.Optional;

/// Runs the programs of [Operation.Call]s. The host gives it to the core, which does not know their
/// language. A run depends only on its arguments and has no side effects, so it may be repeated.
@FunctionalInterface
public interface Interpreter {

  /// Runs a program on one key. If it throws, that call fails and changes nothing.
  ///
  /// @param program from any node, so it may be malformed
  /// @param current the key's record; empty if it has no value
  /// @param wallMillis the cluster's time, in milliseconds since 1970
  /// @param maxWork the budget, in the unit of [Execution#work]. The run may stop as soon as it has
  ///   exceeded the budget. It then reports more work than `maxWork`, and its update is ignored
  Execution run(byte[] program, Optional<Record> current, long wallMillis, long maxWork);

  /// What a run did.
  ///
  /// @param work about how many nanoseconds it took: counted from bytes and steps, not measured
  record Execution(Operation.Update update, long work) {}
}
