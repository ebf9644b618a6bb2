/// The immutable values that all parts of the store share, such as keys, records, ballots, versions
/// and node ids. Start reading at [Register], which is what a voter stores for one key.
///
/// The types that are compared for every message have a hand-written `equals`, because the one that
/// Java generates for records is slow until the optimizing compiler has run.
package io.trefoil.core.model;
