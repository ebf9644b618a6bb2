/// The proposer: applies the batches of all coordinators to a key, one Paxos round after the other
/// (docs/internals/registers.md).
///
/// The classes fall into two groups, and only the first decides what is stored and answered:
/// - **Safety.** `PaxosRound` is the algorithm, and `Term` says when it may skip the prepare.
///   `Evaluation` computes the next state, with `Receipts` and `IdempotentOutcomes`, which keep a
///   change from happening twice. `QuorumCall`, `Acceptance` and `SharedRead` count the answers of
///   the voters. `OutcomeOffloader` moves old outcomes to the idempotency table.
/// - **Scheduling and memory.** `KeyQueue` decides which work the next round of a key gets, and
///   when it starts. `SlowLane` shares the event loop between long programs and all other work. A
///   mistake here can delay an operation, but not give a wrong answer.
package io.trefoil.core.register.proposer;
