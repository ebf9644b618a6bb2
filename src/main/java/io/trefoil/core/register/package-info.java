/// The register protocol, which makes the reads and changes of each key linearizable. Each key is
/// one Paxos register, replicated on the voters of its partition (docs/internals/registers.md).
///
/// Start reading at [RegisterMachine]. Other packages use only that class and the types in
/// `protocol`.
///
/// ## Rejected alternatives
///
/// - **A run of Paxos for each operation.** The clients of a busy key would reject each other's
///   ballots until their deadlines.
/// - **A leader for each partition, as in Raft.** It needs elections, and a leader with a complete
///   replica.
/// - **A prepare for every round.** It is simpler, but doubles the round trips and syncs of a
///   write. One prepare for a whole partition gains little over the first write described above,
///   and would end with every removed tombstone.
/// - **Puts without a proposer.** If two collide while a replica is away, nobody can tell whether
///   the earlier one was chosen.
/// - **No receipts.** A coordinator that ran a change itself could respond "refused", and a
///   proposer that was only paused could apply the change afterwards.
/// - **Outcomes in memory, or in registers of their own.** The first are lost at a restart or a
///   move. The second could be chosen without their write.
/// - **Sessions that name their lowest open number, as in RIFL.** One slow call would keep all
///   later outcomes alive. The number has no header of its own, because a proxy that dropped it
///   would turn a new write into a retry.
/// - **Asking all replicas for every read.** It hides a paused replica, but doubles the messages of
///   a read.
/// - **Ballots that are unique by their time.** That needs a clock limit on disk, or a refusal to
///   start after a clock was set back.
/// - **A counter as the fencing token.** It would go back in a forced recovery or a restore, where
///   only time still connects the holders.
/// - **Removing expired values by each replica's clock.** A value would return when the clocks are
///   set back.
/// - **Deadlines from the client.** Ordinary HTTP clients send none, and their clocks may be wrong.
package io.trefoil.core.register;
