package io.trefoil.core.map.council;

import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.consensus.MapTurn;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.map.protocol.MapWrite.Forgotten;
import io.trefoil.core.map.protocol.MapWrite.Remembered;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// What this council member remembers of the other nodes' stores: how far each had come when its
/// node last reported. It is on disk, so that it outlasts a loss of power.
///
/// A process that starts must be further on than the last one with its identity. If it is not, its
/// disk is an earlier copy, and what the node promised and accepted since is missing there
/// (`Rule.REFUSE_OLD_DISKS`).
///
/// If it is further on, but has another address, the last process may still run: somebody started a
/// copy of its disk. The new one has to wait until no lease of the last one can be left. If the
/// last one reports meanwhile, it goes on, and the new one is a duplicate.
///
/// Anybody can send a report. So only one with this member's nonce is remembered: its sender has
/// got an answer.
///
/// A node cannot detect an earlier copy by itself: everything that it remembers is on the same
/// disk.
public final class RollbackDetector {

  /// After this time no packet of an ended process arrives any more.
  static final Duration PACKET_LIFE = Duration.ofSeconds(2);

  /// How many nodes are remembered, if that many are in the map or were. For a further one, a node
  /// that is not in the map is forgotten.
  static final int MAX_NODES = 16_384;

  private static final long LONG_AGO = Long.MIN_VALUE / 2;

  private final NodeId self;
  private final Predicate<NodeId> isMember;
  private final Set<Rule> rules;
  private final Nonce nonce;
  private final TreeMap<NodeId, Known> known = new TreeMap<>();

  /// The known nodes that last came back with an earlier copy of their disk.
  private final TreeSet<NodeId> outdated = new TreeSet<>();

  /// @param isMember whether a node is in the map
  /// @param remembered what was found on disk
  /// @param nonce for every node that gets an answer
  RollbackDetector(
      NodeId self,
      Predicate<NodeId> isMember,
      List<Remembered> remembered,
      Nonce nonce,
      Set<Rule> rules) {
    this.isMember = isMember;
    this.nonce = nonce;
    this.self = self;
    this.rules = rules;
    remembered.forEach(each -> known.put(each.node(), new Known(each, 0, LONG_AGO)));
  }

  /// What a report shows about the process that sent it.
  public enum Verdict {
    /// Its store is where it was, or further on.
    CURRENT,
    /// The last process with its identity may still vote. It has to wait.
    CONTESTED,
    /// Its disk is an earlier copy.
    OUTDATED,
    /// Its disk is an earlier copy, but the last process with its identity may still run at another
    /// address. So this says nothing about the node itself.
    OUTDATED_CLONE,
    /// The last process with its identity still runs.
    DUPLICATE
  }

  private static final class Known {
    Remembered last;

    /// The start before the last one. Its packets may still arrive for a while.
    final long previous;

    final long sinceNanos;

    /// The highest number of a report. Only a higher one shows that the process still runs.
    long number;

    /// Another process with this identity: its start, and when it first reported.
    long rival;

    long rivalNanos;
    boolean hasOutlivedRival;

    Known(Remembered last, long previous, long sinceNanos) {
      this.last = last;
      this.previous = previous;
      this.sinceNanos = sinceNanos;
    }
  }

  /// Takes a report, and judges the process that sent it.
  ///
  /// @param hasLeaseEnded whether the node certainly holds no lease from this member
  /// @param isConfirmed whether a majority of the council has confirmed the process. Then it no
  ///   longer matters that this member remembers a later state, unless the last process still runs
  Verdict judge(
      Peer from, Report report, boolean hasLeaseEnded, boolean isConfirmed, MapTurn turn) {
    var told = report.store();
    boolean isAnswered = nonce.isIn(report.nonces(), turn.nanos());
    if (from.id().equals(self)) {
      return Verdict.CURRENT;
    }
    var store = new Remembered(from.id(), from.address(), told);
    var node = known.get(from.id());
    if (node == null || !rules.contains(Rule.REFUSE_OLD_DISKS)) {
      remember(new Known(store, 0, turn.nanos()), isAnswered, turn);
    } else if (node.last.progress().start() == told.start()) {
      if (isAnswered && report.number() > node.number) {
        node.number = report.number();
        reportedAgain(node, store, turn);
      }
    } else {
      var verdict =
          isConfirmed && hasLeaseEnded
              ? Verdict.CURRENT
              : judge(node, store, hasLeaseEnded, isConfirmed, turn.nanos());
      if (verdict == Verdict.CURRENT) {
        long previous = node.last.progress().start();
        remember(new Known(store, previous, turn.nanos()), isAnswered, turn);
      } else if (verdict == Verdict.OUTDATED && outdated.add(from.id())) {
        turn.announce(new Event.DiskOutdated(from.id()));
      }
      return verdict;
    }
    return Verdict.CURRENT;
  }

  private void remember(Known node, boolean isAnswered, MapTurn turn) {
    if (isAnswered) {
      makeRoomFor(node.last.node(), turn);
      known.put(node.last.node(), node);
      outdated.remove(node.last.node());
      turn.persist(MapWrite.NOBODY_WAITS, node.last);
    }
  }

  private void makeRoomFor(NodeId node, MapTurn turn) {
    if (known.size() < MAX_NODES || known.containsKey(node)) {
      return;
    }
    known.keySet().stream()
        .filter(isMember.negate())
        .findFirst()
        .ifPresent(
            other -> {
              known.remove(other);
              outdated.remove(other);
              turn.persist(MapWrite.NOBODY_WAITS, new Forgotten(other));
            });
  }

  private void reportedAgain(Known node, Remembered store, MapTurn turn) {
    outdated.remove(store.node());
    node.hasOutlivedRival =
        node.rival != 0 && turn.nanos() - node.rivalNanos > PACKET_LIFE.toNanos();
    if (store.progress().writes() > node.last.progress().writes()) {
      node.last = store;
      remember(node, true, turn);
    }
  }

  private static Verdict judge(
      Known node, Remembered store, boolean hasLeaseEnded, boolean isConfirmed, long nanos) {
    var told = store.progress();
    if (node.rival != told.start()) {
      node.rival = told.start();
      node.rivalNanos = nanos;
      node.hasOutlivedRival = false;
    }
    if (node.hasOutlivedRival) {
      // Of two processes that council members have confirmed, all members prefer the same one.
      return isConfirmed && told.start() > node.last.progress().start()
          ? Verdict.CURRENT
          : Verdict.DUPLICATE;
    }
    boolean isContested = !hasLeaseEnded && !store.address().equals(node.last.address());
    if (!told.follows(node.last.progress())) {
      boolean mayBeLate =
          told.start() == node.previous && nanos - node.sinceNanos < PACKET_LIFE.toNanos();
      if (mayBeLate) {
        return Verdict.CONTESTED;
      }
      return isContested ? Verdict.OUTDATED_CLONE : Verdict.OUTDATED;
    }
    return isContested ? Verdict.CONTESTED : Verdict.CURRENT;
  }

  /// Whether the last process of a member that was found current ran at the member's address.
  boolean hasStayed(MapMember member) {
    var node = known.get(member.id());
    return node != null && node.last.address().equals(member.address());
  }

  /// Whether a node last came back with an earlier copy of its disk.
  boolean isOutdated(NodeId node) {
    return outdated.contains(node);
  }

  /// The nodes that last came back with an earlier copy of their disk, in order of node id.
  List<NodeId> outdated() {
    return List.copyOf(outdated);
  }
}
