package io.trefoil.simulation.world;

import io.trefoil.core.machine.Machine;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Node;
import io.trefoil.core.node.NodeSettings;
import io.trefoil.core.node.RecoveredState;
import io.trefoil.core.node.Write;
import io.trefoil.redis.program.ProgramInterpreter;
import java.util.Set;

/// Creates the machine that runs on a host: the product's node, or a simple one in tests of the
/// world.
@FunctionalInterface
public interface NodeFactory {

  /// A machine for one run of a process.
  ///
  /// @param seed for its random numbers
  Machine<Envelope, Alarm, Write> create(
      NodeSettings settings, RecoveredState recoveredState, long seed);

  /// Whole nodes that follow these rules.
  static NodeFactory following(Set<Rule> rules) {
    return (settings, recovered, seed) ->
        new Node(settings, recovered, new ProgramInterpreter(), rules, seed);
  }
}
