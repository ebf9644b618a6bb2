/// The immutable values that all parts of the store share: keys, records, ballots, versions, nodes.
/// Values that are compared for every message have a hand-written `equals`, because the generated
/// one is slow until the optimizing compiler has run.
package io.trefoil.core.model;
