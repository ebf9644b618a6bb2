/// The parts of admission control that know nothing of keys: an adaptive concurrency limit, and a
/// fair queue in front of it (docs/internals/overload.md).
///
/// ## Rejected alternatives
///
/// - **A fixed limit in the service layer.** It cannot tell an overloaded cluster from keys without
///   a quorum, so it either blocks healthy keys or stops limiting.
/// - **Limits that compare with the shortest latency, such as Vegas, or a lower target.** Under a
///   CPU quota, latency jumps at any load, and the limit would fall to its minimum.
/// - **Refusing at once, or CoDel with last in, first out.** Clients that retry at once would keep
///   the node busy with refusals, and those that wait for each response would be refused far more
///   often.
/// - **Slowing writes down to the slowest replica.** One frozen node would slow down the cluster.
/// - **Fixed shares of the heap.** Most would be empty at any moment, and the smallest node could
///   not take one large batch.
/// - **A fixed delay instead of the warm-up.** No length fits both the native executable and a
///   small quota, and code that never runs stays cold.
/// - **Each coordinator judges who is slow.** A distant node finds all others slow, and would
///   compete with the proposer that they use.
package io.trefoil.core.admission;
