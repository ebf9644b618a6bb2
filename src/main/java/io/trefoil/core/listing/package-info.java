/// Lists keys in order, with the same guarantee for each key as a linearizable read. Start reading
/// at [ListingMachine]. docs/internals/watch.md#listings has an example and the reasons for the
/// rules.
package io.trefoil.core.listing;
