package io.trefoil.core.register.proposer;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Interpreter;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.quorum.RoundTrips;
import io.trefoil.core.register.quorum.SettleBatcher;
import io.trefoil.core.register.replica.Replica;
import io.trefoil.core.register.replica.Retention;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The parts of a node with which its proposer works.
///
/// @param replica this node's own replica
/// @param random for the pauses after a higher ballot won
public record ProposerContext(
    NodeId self,
    ClusterDirectory directory,
    HybridClock clock,
    RoundTrips trips,
    SettleBatcher settler,
    Replica replica,
    Retention retention,
    RandomGenerator random,
    Interpreter interpreter,
    Set<Rule> rules) {}
