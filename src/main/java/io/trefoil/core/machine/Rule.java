package io.trefoil.core.machine;

import java.util.EnumSet;
import java.util.Set;

/// The rules of the protocols that tests can switch off, to prove that each is needed.
///
/// Code that enforces a rule checks whether it is in the node's set of rules, so a search for the
/// constant finds that code. For each rule, a `@RuleTest` fails without it, and the same search
/// finds that test. The comments below say what goes wrong.
///
/// Production runs with [#ALL]. An operator can switch off only [#REFUSE_OLD_DISKS], after
/// restoring the disks of all nodes.
public enum Rule {
  /// A replica answers only requests that name its current partition epoch. Otherwise former voters
  /// could serve an old value.
  REFUSE_OTHER_EPOCH,
  /// A register keeps a receipt for the last batch of each coordinator. Otherwise a batch that is
  /// sent again after a lost answer would be applied twice.
  KEEP_RECEIPTS,
  /// A batch is not applied if it is so old that its receipt may have been dropped. It could be a
  /// late duplicate of a batch that was already applied.
  RESPECT_HORIZON,
  /// A *term* is a series of writes, called steps, after a single prepare. The proposer's own
  /// replica accepts each further step before it is sent to others. Otherwise the next step could
  /// build on an older state, and undo an acknowledged write.
  ACCEPT_OWN_STEP_FIRST,
  /// The first write of a term is proposed with only the proposer's own promise. Another voter
  /// accepts it only if it has no later record for the key, and no later horizon. Otherwise the
  /// write would replace a value that the proposer has missed.
  ACCEPT_FIRST_WRITE_IF_NOT_AHEAD,
  /// The proposer's own replica accepts a first write only after another voter has. Otherwise a
  /// write that the others refuse would still have the highest ballot, and win the next prepare.
  ACCEPT_OWN_FIRST_WRITE_LAST,
  /// A restarted proposer does not continue a term of an earlier run. The term's last step may be
  /// missing from its disk, and the next step would undo it.
  END_TERMS_AT_RESTART,
  /// A proposer removes an expired value only after a new prepare, which shows its clock to the
  /// voters. Otherwise one wrong clock could make a value expire early.
  PREPARE_BEFORE_EXPIRING,
  /// An outcome is dropped from a key's dedup state only when a quorum has stored it in the
  /// idempotency table. Otherwise a retry could find it nowhere, and be executed again.
  STORE_OUTCOMES_BEFORE_DROPPING,
  /// An Idempotency-Key is also looked up in the idempotency tables of a quorum, because the
  /// outcomes of a busy key soon leave its dedup state.
  ASK_IDEMPOTENCY_TABLE,
  /// After its time has jumped forward, a node drops no outcomes for a whole retention period. They
  /// would look expired while their clients may still retry.
  DISTRUST_CLOCK_JUMPS,
  /// If an outcome arrives with much less than the retention period left, the node keeps that key's
  /// outcomes for a whole period. The proposer's clock may have been behind.
  DISTRUST_OLD_STAMPS,
  /// A refusal of an operation with an Idempotency-Key is remembered like a success. Otherwise an
  /// operation could be refused first, and be done on a retry.
  REMEMBER_REFUSALS,
  /// A change is not applied if its key has a later change of the same session. Otherwise a late
  /// copy would be applied again, because its own outcome has been replaced.
  REFUSE_SUPERSEDED,
  /// A tombstone stays until the outcomes stored with it have expired. Otherwise a retry of an old
  /// write would bring the deleted key back.
  OUTLAST_OUTCOMES,
  /// A coordinator sends no message for an operation whose deadline has passed. Otherwise a node
  /// that was frozen could begin a write after its client has given up.
  STOP_AT_DEADLINE,
  /// A node begins only as many operations at once as the cluster finishes in time. Otherwise all
  /// operations would time out under overload, and writes would have unknown outcomes.
  LIMIT_CONCURRENCY,

  /// A voter that cannot keep up is left out while the others are a quorum. Otherwise messages
  /// would pile up in its sockets, and its own clients would get no answers.
  SPARE_SLOW_VOTERS,

  /// A restarted node is ready only when it is warm and has caught up. Otherwise it gets its share
  /// of the clients while it is at its slowest.
  START_SLOWLY,

  /// A node that says that it is starting or far away proposes, and is asked first, only if it is
  /// needed. Otherwise it slows down the clients of all other nodes.
  DEPRIORITIZE_ON_REQUEST,

  /// A member that answers questions about keys is not suspected or declared dead, even if its
  /// pings are late. Otherwise overload would look like a failure.
  COUNT_ANSWERS_AS_LIFE,

  /// A read of one replica returns a value only if the replica knows that it was chosen. Otherwise
  /// a reader could see a write whose client is then told that nothing was done.
  READ_WHAT_IS_CHOSEN,

  /// A replica answers only after its state is on disk. Otherwise a power cut could take back an
  /// acknowledged write.
  PERSIST_BEFORE_ANSWER,
  /// A replica keeps its promises after a restart. Otherwise two clients could replace the same
  /// version.
  REMEMBER_PROMISES,
  /// A replica that cannot read a register does not vote for its partition. Otherwise a read could
  /// find an old value.
  ABSTAIN_WHEN_DAMAGED,
  /// A node that joins a partition's replica set first erases any older replica of that partition.
  /// The old replica could bring deleted keys back.
  ERASE_ON_ENTRY,
  /// A move ends only when a majority of the target has copied what a majority of the old voters
  /// had. Otherwise a replica that lacks a chosen record could count as complete.
  CATCH_UP_FIRST,
  /// The checksums that a clean stop has saved are used only by the very next run. After a crash in
  /// between, they would no longer describe the disk.
  USE_SAVED_SUMS_ONCE,
  /// A tombstone is removed only if every voter has it. Otherwise a voter that missed the deletion
  /// would bring the key back.
  COLLECT_WHAT_ALL_HOLD,
  /// When a tombstone is removed, the replica's floor rises to its ballot. The floor stands in for
  /// the promises of removed keys, so that a late packet cannot bring a deleted key back.
  RAISE_FLOOR,
  /// The timestamp of a new version is later than that of the key's last version, and than the
  /// key's horizon. The timestamp is the fencing token, which must rise even if clocks go back.
  RAISE_FENCING_TOKENS,

  /// Reads and changes of a locked key wait. Otherwise they could miss or overwrite the write of a
  /// committed transaction.
  WAIT_FOR_LOCKS,

  /// A step of a transaction affects only the lock that it names. Otherwise an aborted transaction
  /// could commit, or free the lock of another.
  MATCH_LOCKS,

  /// A primary lock with a decision cannot be aborted. Otherwise a committed transaction would lose
  /// the writes that are not applied yet.
  KEEP_DECISIONS,

  /// The primary lock is released only after all other writes are applied, because a missing
  /// primary lock counts as an abort.
  RELEASE_PRIMARY_LAST,

  /// If a commit has no answer and the primary lock is gone, the outcome is unknown. Another node
  /// may have completed the transaction, and a retry would apply it twice.
  DOUBT_LOST_COMMITS,

  /// A transaction that is still collecting locks gives them up for an older one. Otherwise two
  /// transactions could wait for each other.
  WOUND_YOUNGER,

  /// A transaction that makes no progress loses the locks that others wait for. Otherwise one node
  /// with a bad network or disk blocks keys at all nodes.
  ABORT_STALLED,

  /// A transaction judges the expiry of all its keys at one instant. Otherwise it could see one of
  /// two values that expire together.
  EXPIRE_AT_ONE_INSTANT,

  /// A transaction without locks reads its keys until it finds the same twice in a row. Otherwise
  /// it could see half of another transaction.
  READ_TWICE,

  /// Two reads that find no register agree only if the voters have removed none in between.
  /// Otherwise they would miss a key that came and went.
  COMPARE_REMOVALS,

  /// A coordinator takes a proposer's early answer only when it has voted for the same ballot.
  /// Otherwise it would acknowledge a write that only one disk holds.
  COUNT_OWN_VOTE,

  /// A lock is staged only on the version that its transaction has run on, and only if the value is
  /// present or absent as it was. Otherwise the transaction would overwrite what it has not seen.
  STAGE_ONLY_THE_GUESS,

  /// A lock is not staged if its Idempotency-Key has an outcome. Otherwise a retry would be
  /// applied.
  STAGE_NO_RETRY,

  /// A transaction is not staged if one of its values may expire before its deadline. Otherwise it
  /// could see a value after another one with the same expiry has ended.
  STAGE_NO_EXPIRING_VALUE,

  /// A transaction that fails on guessed records runs again under locks. The guess may be stale.
  ANSWER_NO_GUESS,

  /// A transaction whose offers have no answer is unknown until one of its locks is certain to be
  /// missing. Otherwise another node could commit it after its client was told that it was not
  /// done.
  DOUBT_SILENT_OFFERS,

  /// A resolver aborts a transaction with staged locks only if one of them is missing. Otherwise it
  /// could abort one that has been acknowledged.
  ASK_STAGED_KEYS,

  /// A coordinator cannot abort a staged lock that a resolver has counted. Otherwise the resolver
  /// could commit a transaction that was not done.
  PIN_STAGED_LOCKS,

  /// A staged lock that a resolver has found missing is refused if it comes later. Otherwise the
  /// coordinator could acknowledge a transaction that has been aborted.
  BAR_MISSING_LOCKS,

  /// An offer whose time is not after the key's horizon is refused, because its bar may have been
  /// dropped.
  BAR_BY_HORIZON,

  /// A tombstone with a lock is neither removed nor hidden from listings, because the transaction
  /// may be creating the key.
  KEEP_LOCKED_TOMBSTONES,

  /// A council member sends its vote on a map only when the vote is on disk. Otherwise a crash
  /// could take the vote back, and one epoch could get two maps.
  PERSIST_COUNCIL_VOTES,
  /// A council member accepts no map under a ballot below its promise. Otherwise a proposal that
  /// was overtaken could be decided too.
  KEEP_COUNCIL_PROMISES,
  /// If council members have already accepted a map, a proposer proposes the one with the highest
  /// ballot instead of its own. That map may already be decided.
  PROPOSE_WHAT_WAS_ACCEPTED,
  /// A proposer first writes its own promise of the ballot to disk, so that it never uses the
  /// ballot again. Otherwise it could put a second map under that ballot after a restart.
  PROMISE_TO_ONESELF,
  /// A move ends only when a majority of the target has reported complete replicas. Otherwise an
  /// acknowledged write could be lost.
  ARRIVE_COMPLETE,
  /// A partition is forced to go on with a survivor only after all leases of the other voters have
  /// ended. Otherwise these could still serve it on the other side of a network split.
  OUTLAST_LEASES,
  /// When a voter returns to a partition that was forced to go on without it, its replica is merged
  /// in. It may hold acknowledged writes that the survivor lacks.
  REUNITE,
  /// If both a returning voter and the forced partition have written a key without knowing of each
  /// other, the voter's losing value is kept under another key.
  KEEP_OTHER_VERSIONS,
  /// A node sets its store aside before it erases a replica that the others have given up.
  /// Otherwise it would destroy the only copy of the writes that they never got.
  SET_ASIDE_WHEN_GIVEN_UP,

  /// A node whose disk is an earlier copy does not vote, and gets a new identity. Otherwise it
  /// would draw ballots twice, and bring deleted keys back.
  REFUSE_OLD_DISKS,

  /// A node drops packets from earlier runs of a peer. A recorded report could otherwise make a
  /// healthy node look as if it had an old disk.
  REFUSE_REPLAYS,

  /// Each packet names the cluster version that its receiver must understand. An older node would
  /// otherwise read a newer map, and go on with it without the fields that it does not know.
  MARK_VERSIONS,

  /// A node sends its own wall clock to its peers, not its estimate of the cluster's time.
  /// Otherwise nodes would confirm each other's errors for ever.
  TELL_OWN_CLOCK,
  /// When the two middle clocks disagree, a node continues from the last agreed time (holdover).
  /// Otherwise one slow clock could make values expire early.
  HOLD_AGREED_TIME,
  /// A node without an agreed time refuses writes that set an expiry. Its time may be far behind,
  /// and the value would expire early.
  EXPIRE_BY_AGREED_TIME,
  /// A claim of a new member, a new run or an announced absence is believed only after the member
  /// itself has answered a ping. Otherwise one forged packet could evict a healthy member.
  ASK_THE_SUBJECT,
  /// A node adopts a map only as the answer to its own request. Otherwise one forged message could
  /// replace the map.
  ASK_FOR_MAPS,
  /// A council member accepts a map only if the proposal contains the nonce from its promise. A
  /// forger has not received that nonce.
  CHECK_NONCES,
  /// A council member believes only reports and admin commands that contain its nonce, which proves
  /// that the sender receives its answers. Otherwise a forger could take a member out, or keep new
  /// nodes out.
  CHECK_SENDERS,
  /// A node is added to the map only after it has reported to the council, which shows that it uses
  /// this cluster's map. Otherwise it could join two clusters of the same name.
  ADMIT_AFTER_REPORT,
  /// A page of a listing is complete when a quorum of every partition has answered. Otherwise it
  /// could lack a key that one voter has missed.
  LIST_BY_QUORUM,
  /// A voter includes a deleted key in its answer to a listing until it knows that the deletion was
  /// chosen. Otherwise a key could be missing although its deletion never takes effect.
  NAME_OPEN_DELETIONS,
  /// If the voters hold different records for a key, a listing reads that key. Otherwise it could
  /// show a change that was never chosen.
  READ_WHERE_VOTERS_DIFFER,
  /// A count needs equal checksums from a quorum, not only equal totals. Otherwise a value that has
  /// missed its deletion at one voter, and an unchosen put at another, would count as a key.
  COUNT_BY_CHECKSUMS,
  /// A replica with a locked key is not counted from its index. Otherwise the count could lack a
  /// transaction that was acknowledged, although a quorum agrees.
  COUNT_NO_LOCKED_REPLICA,
  /// A voter takes a page of a restore only if it has never held any of its keys. Otherwise a late
  /// page could replace a newer value, or bring a deleted one back.
  INGEST_ABOVE_MARKS,
  /// A page of a restore is done only when all voters hold it. Otherwise another page with the same
  /// key could replace it.
  INGEST_AT_ALL_VOTERS,
  /// A page of a restore is stored only while all voters have the coordinator's map. Otherwise a
  /// node that has missed the opening could still add keys.
  INGEST_UNDER_ONE_MAP,
  /// A node holds back its votes from when it freezes its part of a snapshot until all parts are
  /// frozen. Otherwise a snapshot could have a write, and lack one that was acknowledged before it.
  PAUSE_VOTES,

  /// A part of a snapshot counts only if its holder was still paused when the owner let it go on.
  /// Otherwise the snapshot of a frozen owner could have a write, and lack an earlier one.
  CONFIRM_PAUSE,

  /// A part of a snapshot counts only if its holder had the owner's map and a lease, at the
  /// beginning and at the end of its pause. Otherwise other voters could have chosen writes that
  /// the snapshot lacks.
  PAUSE_UNDER_ONE_MAP,

  /// A snapshot has parts from a quorum of every partition. Otherwise it could lack acknowledged
  /// writes.
  SNAPSHOT_BY_QUORUM,

  /// A locked key in a snapshot has the write that its primary has decided. Otherwise the snapshot
  /// could hold half a transaction.
  SNAPSHOT_DECISIONS,

  /// A snapshot has the writes of a transaction whose locks are all staged in it. Otherwise it
  /// could lack a transaction that was acknowledged.
  SNAPSHOT_STAGED_LOCKS,
  /// One holder sends a partition alone only if the checksums of all its parts are equal. Otherwise
  /// the snapshot could lack a write that this holder has missed.
  SEND_ALONE_IF_EQUAL,
  /// A holder compares the registers that it reads with its checksum. Otherwise a backup would lack
  /// what one disk has lost silently.
  VERIFY_WHAT_IS_SENT,

  /// Watchers learn of a change only when a quorum of the key's voters has accepted it. Before
  /// that, it may never take effect.
  TELL_WHAT_IS_CHOSEN,

  /// A watcher is told a change only if a majority of the logs show no later change of that key, up
  /// to where they ended when the watcher arrived. Otherwise it may already know a later one.
  TELL_WHAT_IS_LATEST,
  /// If only a minority of voters reports a key's last change, the key is written again. Otherwise
  /// watchers would never learn of a chosen change if one of its voters died before reporting it.
  FINISH_CHANGES,
  /// A watcher comes to rely on a new log only when all older records are on all voters. Otherwise
  /// it could miss an old record that the new log lacks.
  RENEW_WHEN_SETTLED,
  /// Watchers resync when too few logs of some partition were followed without a gap. Otherwise
  /// they could miss changes without knowing it.
  RESYNC_AFTER_GAPS;

  /// All rules.
  public static final Set<Rule> ALL = EnumSet.allOf(Rule.class);
}
