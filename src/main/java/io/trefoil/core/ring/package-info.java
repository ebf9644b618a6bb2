/// Consistent hashing: where keys and nodes lie on the ring, which nodes should hold a partition,
/// and how many of them are a quorum. The ring is a pure function of the members; which nodes do
/// vote for a partition, the cluster map says.
package io.trefoil.core.ring;
