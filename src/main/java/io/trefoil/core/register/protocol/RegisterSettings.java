package io.trefoil.core.register.protocol;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.operation.Interpreter;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Settings of the register machine.
///
/// @param maxOpenOperations how many operations a coordinator keeps open; more: more memory under
///   load
/// @param collectAfter how long a tombstone that all voters hold is kept. It must exceed the
///   difference between clocks: the floor that replaces the tombstone refuses lower ballots
/// @param idempotency how long the outcomes of operations with an Idempotency-Key are remembered
/// @param memory how much is kept in memory
/// @param replicas the partitions of which the disk holds a replica
/// @param interpreter runs the programs of calls
/// @param rules the rules in force; all of them outside the simulator
public record RegisterSettings(
    int maxOpenOperations,
    Duration collectAfter,
    Duration idempotency,
    RegisterMemory memory,
    List<PartitionReplica> replicas,
    Interpreter interpreter,
    Set<Rule> rules) {

  /// How many operations are kept open unless an operator says otherwise.
  public static final int DEFAULT_MAX_OPEN = 10_000;

  /// How long outcomes are remembered unless an operator says otherwise: a minute in which
  /// operations may be repeated, the longest time of a request, and a quarter of both for clocks
  /// with another speed.
  public static final Duration DEFAULT_IDEMPOTENCY = Duration.ofSeconds(150);

  /// How long a tombstone that all voters hold is kept.
  public static final Duration DEFAULT_COLLECT_AFTER = Duration.ofSeconds(2);
}
