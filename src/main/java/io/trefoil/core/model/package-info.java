/// The immutable values that all parts of the store share: keys, records, ballots, versions, nodes.
/// Those that every message compares have their own `equals`, because that of a record is slow
/// until the optimizing compiler has run.
package io.trefoil.core.model;
