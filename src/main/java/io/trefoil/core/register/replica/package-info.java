/// The acceptor of the register protocol, which makes promises, accepts records, stores both, and
/// removes tombstones. Start reading at [Replica]. [RegisterStore] connects it to the disk.
package io.trefoil.core.register.replica;
