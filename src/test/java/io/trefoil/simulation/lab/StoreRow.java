package io.trefoil.simulation.lab;

import java.time.Duration;
import java.util.Optional;

/// The results of one measurement of the whole store.
///
/// @param whole from the start of all nodes until all are ready and every partition is fully
///   replicated; empty if the limit was reached first
/// @param notDone writes that were not acknowledged
/// @param peakToMean keys on the fullest node divided by the average per node
/// @param repaired from the crash of one node until every partition is fully replicated without it,
///   including the eviction delay; empty if the limit was reached first
/// @param wrongReplicas keys without equal replicas on all their voters afterwards
/// @param surplusReplicas replicas on other nodes
record StoreRow(
    Optional<Duration> whole,
    int notDone,
    double peakToMean,
    Optional<Duration> repaired,
    int wrongReplicas,
    long surplusReplicas) {}
