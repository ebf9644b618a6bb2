/// The clocks of a node: the cluster's time, which is the median of the nodes' wall clocks; hybrid
/// logical timestamps and unique ballots; and estimates of delays. Begin with [HybridClock] and
/// docs/internals/time.md.
///
/// ## Rejected alternatives
///
/// - **Each node uses its own clock.** A replica with a slow clock would refuse every ballot.
/// - **Packets carry the corrected time.** Each node would take over the others' errors, and add
///   the network's delay.
/// - **Computing an expiry by the later clock, and judging it by the earlier one.** A lock of ten
///   seconds could last for an hour.
/// - **Keeping the offset on disk.** A restart of the machine is just when clocks go wrong.
/// - **The steward tells the time.** Every change of the steward would raise the same problem.
package io.trefoil.core.clock;
