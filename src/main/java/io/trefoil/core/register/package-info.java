/// The register protocol, which makes the reads and changes of each key linearizable. Each key is
/// one Paxos register, replicated on the voters of its partition (docs/internals/registers.md).
///
/// Start reading at [RegisterMachine]. Other packages use only that class and the types in
/// `protocol`.
package io.trefoil.core.register;
