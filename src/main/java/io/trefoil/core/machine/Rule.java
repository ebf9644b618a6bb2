package io.trefoil.core.machine;

import java.util.EnumSet;
import java.util.Set;

/// The rules of the protocols that the simulator can switch off, to show what breaks without them.
/// Production runs with [#ALL]. Only [#REFUSE_OLD_DISKS] can be switched off by an operator.
public enum Rule {
  /// A replica answers only requests of its own partition epoch.
  REFUSE_OTHER_EPOCH,
  /// A register keeps a receipt for the last batch of each coordinator.
  KEEP_RECEIPTS,
  /// A batch is not applied if its receipt may have been dropped.
  RESPECT_HORIZON,
  /// A proposer's own replica accepts each further step of a term before it is sent.
  ACCEPT_OWN_STEP_FIRST,
  /// A node continues no term of an earlier run.
  END_TERMS_AT_RESTART,
  /// A value that has expired is ended only after a prepare, which shows the proposer's clock.
  PREPARE_BEFORE_EXPIRING,
  /// An outcome leaves its dedup state only when a quorum has it in the idempotency table.
  STORE_OUTCOMES_BEFORE_DROPPING,
  /// An Idempotency-Key is looked up in the idempotency table of a quorum, too.
  ASK_IDEMPOTENCY_TABLE,
  /// After its time has jumped forward, a node forgets no outcome for a whole period.
  DISTRUST_CLOCK_JUMPS,
  /// The same after it has learned of an outcome that looks old at first sight.
  DISTRUST_OLD_STAMPS,
  /// A refusal of an operation with an Idempotency-Key is remembered like a success.
  REMEMBER_REFUSALS,
  /// A tombstone stays until the outcomes stored with it have expired.
  OUTLAST_OUTCOMES,
  /// A coordinator sends nothing for a client whose time is over.
  STOP_AT_DEADLINE,
  /// A replica answers only after its state is on disk.
  PERSIST_BEFORE_ANSWER,
  /// A replica keeps its promises after a restart.
  REMEMBER_PROMISES,
  /// A replica that cannot read a register does not vote for its partition.
  ABSTAIN_WHEN_DAMAGED,
  /// A replica from before its node joined the replica set is deleted.
  ERASE_ON_ENTRY,
  /// A move ends only when a majority of the target has copied what a majority of the old voters
  /// had.
  CATCH_UP_FIRST,
  /// The sums that a clean stop has saved are used only by the very next run.
  USE_SAVED_SUMS_ONCE,
  /// A tombstone is removed only if every voter has it.
  COLLECT_WHAT_ALL_HOLD,
  /// When a tombstone is removed, the floor rises to its ballot.
  RAISE_FLOOR,
  /// The time of a version is later than that of the key's last version, and than its horizon.
  RAISE_FENCING_TOKENS,
  /// A council member sends its vote on a map only when the vote is on disk.
  PERSIST_COUNCIL_VOTES,
  /// A council member accepts no map under a ballot below its promise.
  KEEP_COUNCIL_PROMISES,
  /// A proposer takes the accepted map with the highest ballot, if there is one.
  PROPOSE_WHAT_WAS_ACCEPTED,
  /// A proposer first writes its own promise of the ballot to disk, so that it never uses the
  /// ballot again.
  PROMISE_TO_ONESELF,
  /// A move ends only when a majority of the target has reported complete replicas.
  ARRIVE_COMPLETE,
  /// A partition goes on with a survivor only when all leases of the other voters have ended.
  OUTLAST_LEASES,
  /// A voter that a partition went on without brings its replica back when it returns.
  REUNITE,
  /// What a voter wrote before a partition went on without it, and the others did not know, is kept
  /// under another key when the voter returns and the key was written since.
  KEEP_OTHER_VERSIONS,

  /// A node whose disk is an earlier copy does not vote, and gets a new identity.
  REFUSE_OLD_DISKS,

  /// A node drops the packets that another one sent before its restart.
  REFUSE_REPLAYS,

  /// A node tells others the time of its own wall clock, not the time that it computed from theirs.
  TELL_OWN_CLOCK,
  /// Where the clocks at hand cannot tell the time, a node goes on from the last agreed time.
  HOLD_AGREED_TIME,
  /// No expiry is computed from a time that is not agreed.
  EXPIRE_BY_AGREED_TIME,
  /// A new member, a new run, and an announced absence are believed only after the member itself
  /// has answered.
  ASK_THE_SUBJECT,
  /// A node adopts a map only as the answer to its own question to a member.
  ASK_FOR_MAPS,
  /// A council member accepts a map only from a proposer that has received its promise.
  CHECK_NONCES,
  /// A council member believes reports and admin commands only of nodes that have received its
  /// answers.
  CHECK_SENDERS,
  /// A node gets into the map when it has reported, and so has this map.
  ADMIT_AFTER_REPORT,
  /// A page of a listing is complete when a quorum of every partition has answered.
  LIST_BY_QUORUM,
  /// A voter names a deleted key in a listing until it knows that the deletion was chosen.
  NAME_OPEN_DELETIONS,
  /// A key is listed as it is read if its voters hold different records.
  READ_WHERE_VOTERS_DIFFER,
  /// Watchers are told a change when a quorum of the key's voters has accepted it.
  TELL_WHAT_IS_CHOSEN,
  /// A key is written again if only some voters report its last change.
  FINISH_CHANGES,
  /// Watchers resync when too few logs of some partition were followed without a gap.
  RESYNC_AFTER_GAPS;

  /// All rules.
  public static final Set<Rule> ALL = EnumSet.allOf(Rule.class);
}
