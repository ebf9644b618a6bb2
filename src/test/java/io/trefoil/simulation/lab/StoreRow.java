package io.trefoil.simulation.lab;

import java.time.Duration;
import java.util.Optional;

/// The results of one measurement of the whole store.
///
/// @param nodes the number of nodes at the start
/// @param keys the number of keys written
/// @param whole from the start of all nodes until all are ready and every partition is fully
///   replicated; empty if the limit was reached first
/// @param written how long writing all keys took
/// @param notDone writes that were not acknowledged
/// @param peakToMean keys on the fullest node divided by the average per node
/// @param repaired from the crash of one node until every partition is fully replicated without it,
///   including the eviction delay; empty if the limit was reached first
/// @param wrongReplicas keys without equal replicas on all their voters afterwards
/// @param surplusReplicas replicas on other nodes
/// @param events the number of inputs that nodes handled
/// @param virtualTime the virtual length of the run
public record StoreRow(
    int nodes,
    int keys,
    Optional<Duration> whole,
    Duration written,
    int notDone,
    double peakToMean,
    Optional<Duration> repaired,
    int wrongReplicas,
    long surplusReplicas,
    long events,
    Duration virtualTime) {}
