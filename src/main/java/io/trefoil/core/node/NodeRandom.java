package io.trefoil.core.node;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// The random numbers of one node: a separate stream for each seed, node, run and purpose.
///
/// @param seed the seed from the host or the simulator
/// @param id the node
/// @param run the node's run
record NodeRandom(long seed, NodeId id, long run) {

  private static final int RANDOM_BITS = 20;

  /// The stream for one purpose.
  RandomGenerator of(String purpose) {
    long mixed = (seed * 31 + id.bits()) * 31 + run;
    return new SplittableRandom(mixed * 31 + Key.hash(purpose.getBytes(StandardCharsets.UTF_8)));
  }

  /// An id of this run for the watch machine: the run's number, followed by random bits.
  long ownRun() {
    return (run << RANDOM_BITS) + of("watch").nextInt(1 << RANDOM_BITS);
  }
}
