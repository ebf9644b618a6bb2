/// The clocks of a node: the cluster's time, which is the median of the nodes' wall clocks; hybrid
/// logical timestamps and unique ballots; and estimates of delays. Begin with [HybridClock] and
/// docs/internals/time.md.
package io.trefoil.core.clock;
