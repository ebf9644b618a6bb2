/// Background work on registers: completes writes that some voter missed, removes expired values
/// and orphaned tombstones, and installs the registers that stabilization copies from other voters.
/// Whenever the voters must agree on a record, this work uses an ordinary round of the proposer, so
/// it cannot break the rules of Paxos.
package io.trefoil.core.register.repair;
