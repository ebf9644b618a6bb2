/// Lists keys in their order, as exactly as a read shows one key. Begin with [ListingMachine];
/// rules and reasons are in docs/internals/protocols/listing.md.
package io.trefoil.core.listing;
