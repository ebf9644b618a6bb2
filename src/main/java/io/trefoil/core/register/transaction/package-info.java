/// Transactions over several keys, made of changes of single keys (docs/internals/transactions.md).
/// The protocol is in `Attempt`.
///
/// ## Rejected alternatives
///
/// - **Optimistic transactions.** On busy keys most attempts fail, and some clients never finish.
/// - **Locking in the order of the keys.** A transaction on many busy keys would wait for each in
///   turn.
/// - **Keeping the lock after a wrong guess.** That saves two rounds in a rare case, but a
///   transaction could then have locks of both kinds, and a refusal could bring large values back.
/// - **Releasing the primary lock first, and leaving a mark.** That saves a round in the
///   background, but marks pile up while one partition lacks its quorum, and snapshots would need
///   them.
/// - **Reads that look up the primary lock instead of waiting.** That helps only just after a
///   coordinator has died, and otherwise costs two more quorum reads.
package io.trefoil.core.register.transaction;
