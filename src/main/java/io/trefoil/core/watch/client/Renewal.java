package io.trefoil.core.watch.client;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// Decides when watchers may rely on all logs again, without listing their keys. A watcher lacks a
/// log if that log was lost, or if its voter was down when the watcher started. It also relies on
/// no replica that a node got later. Without renewal these losses would add up to a resync.
///
/// ## Why it must wait
///
/// A new log does not show the records that its voter had before. Suppose that such a record is
/// also on one voter that had it before the watcher listed its keys, and on no other. Then only the
/// log of the third voter will show it, and the new log cannot replace that one
/// ([Rule#RENEW_WHEN_SETTLED]). So renewal takes these steps after the last change of the map or of
/// the gaps:
/// 1. Every voter says that all it had accepted until then is on all voters.
/// 2. Every voter says the same of the time until step 1 ended. A restarted voter no longer knows
///    what the others lack. But it answers step 1 only after it has compared with them, and from
///    then on they know it themselves.
/// 3. The changes that the logs had at step 2 are decided.
///
/// Every old record is then in the logs on which the watcher has relied so far, unless the listing
/// found it, and the watcher has been told. That is as good as a new listing.
final class Renewal {

  private static final int ROUNDS = 2;

  private final Map<NodeId, Feed> feeds;
  private final Set<Rule> rules;

  /// Where each log ended at the last round.
  private final Map<Feed, Long> ends = new LinkedHashMap<>();

  private int rounds;

  /// When the current round began.
  private long sinceNanos;

  /// The barrier that was raised for this round; 0 if none was.
  private long barrier;

  private long raisedNanos;

  /// @param feeds the logs that this node follows, by voter. The follower keeps changing this map
  Renewal(Map<NodeId, Feed> feeds, Set<Rule> rules) {
    this.feeds = feeds;
    this.rules = rules;
  }

  /// Begins again with step 1. Must be called when the map or the gaps of a log have changed.
  void restart(long nowNanos) {
    rounds = 0;
    barrier = 0;
    sinceNanos = nowNanos;
    ends.clear();
  }

  /// Looks at the answers to the last barrier.
  ///
  /// @param next the number of a barrier that has not been sent yet
  /// @param epoch the epoch of this node's map
  /// @return whether the caller must now send that barrier to all voters
  boolean proceed(long next, long epoch, long nowNanos) {
    if (rounds < ROUNDS && barrier != 0) {
      if (!feeds.values().stream().allMatch(feed -> feed.hasPassed(barrier, epoch))) {
        return false;
      }
      long millis = Duration.ofNanos(raisedNanos - sinceNanos).toMillis();
      if (feeds.values().stream().allMatch(feed -> feed.barriers.isFullyReplicated(millis))
          || !rules.contains(Rule.RENEW_WHEN_SETTLED)) {
        rounds++;
        sinceNanos = nowNanos;
        feeds.values().forEach(feed -> ends.put(feed, feed.cursor.offset()));
      }
    }
    barrier = next;
    raisedNanos = nowNanos;
    return rounds < ROUNDS;
  }

  /// Whether all steps are done, so that a watcher that has missed nothing may rely on all logs.
  boolean isDone() {
    return rounds == ROUNDS
        && ends.entrySet().stream().allMatch(end -> end.getKey().decided() >= end.getValue());
  }
}
