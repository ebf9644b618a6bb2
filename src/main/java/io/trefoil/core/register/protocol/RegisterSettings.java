package io.trefoil.core.register.protocol;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.operation.Interpreter;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// The settings of the register machine, and the state that it starts from.
///
/// @param admission how many operations of clients may be under way
/// @param collectAfter how long a tombstone is kept after all voters are known to hold it. This
///   must exceed the difference between the nodes' clocks, because removing the tombstone raises
///   the floor, which refuses the lower ballots of a node with a slower clock
/// @param idempotency how long the result of a change with an Idempotency-Key is kept at least
/// @param memory the memory limits
/// @param replicas the metadata of the replicas that were on disk at the start
/// @param interpreter runs the programs of calls
/// @param rules the rules in force; all of them outside the simulator
public record RegisterSettings(
    AdmissionSettings admission,
    Duration collectAfter,
    Duration idempotency,
    RegisterMemory memory,
    List<PartitionReplica> replicas,
    Interpreter interpreter,
    Set<Rule> rules) {

  /// The default of `idempotency`: one minute in which a client may retry, plus one minute for the
  /// longest request, plus a quarter of both for clocks that run at different speeds.
  public static final Duration DEFAULT_IDEMPOTENCY = Duration.ofSeconds(150);

  /// The default of `collectAfter`.
  public static final Duration DEFAULT_COLLECT_AFTER = Duration.ofSeconds(2);
}
