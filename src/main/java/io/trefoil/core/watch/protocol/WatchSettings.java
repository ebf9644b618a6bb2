package io.trefoil.core.watch.protocol;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.memory.MemoryUse;
import java.util.Set;

/// The settings of the watch machine.
///
/// @param run identifies this run of the node. The plain run counter is not enough, because it
///   repeats if the disk is rolled back to an earlier state
/// @param rules [Rule#ALL], except in tests that show what breaks without a rule
public record WatchSettings(long run, MemoryPool memory, Set<Rule> rules) {

  /// The size of a node's change log in bytes.
  public long logBytes() {
    return memory.ceiling(MemoryUse.CHANGE_LOG);
  }
}
