/// Lists keys in order, with the same guarantee for each key as a linearizable read. Start reading
/// at [ListingMachine]. docs/internals/watch.md#listings has an example and the reasons for the
/// rules.
///
/// ## Rejected alternatives
///
/// - **Partitions by ranges of keys, as in Bigtable.** A page would be on one node, but ranges must
///   be split and merged, and keys that are written together would burden the same nodes.
/// - **An index that is stored in registers.** Each new key would need two writes that must be
///   atomic.
package io.trefoil.core.listing;
