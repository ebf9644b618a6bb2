package io.trefoil.core.map.consensus;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapMessage.Accept;
import io.trefoil.core.map.protocol.MapMessage.Accepted;
import io.trefoil.core.map.protocol.MapMessage.OfCouncil;
import io.trefoil.core.map.protocol.MapMessage.Prepare;
import io.trefoil.core.map.protocol.MapMessage.Promised;
import io.trefoil.core.model.NodeId;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// A council member as a proposer of Paxos for the next map. It returns the messages and their
/// receivers; the caller sends them.
final class MapProposer {

  private final NodeId self;
  private final Set<Rule> rules;
  private List<NodeId> council = List.of();
  private long epoch;

  /// The highest known ballot. Every attempt uses a higher one.
  private MapBallot highest = MapBallot.ZERO;

  /// The ballot of the current attempt; zero without one.
  private MapBallot ballot = MapBallot.ZERO;

  private Optional<ClusterMap> candidate = Optional.empty();
  private final TreeMap<NodeId, Promised> promises = new TreeMap<>();
  private Optional<Accept> proposal = Optional.empty();
  private final Set<NodeId> accepters = new LinkedHashSet<>();

  MapProposer(NodeId self, Set<Rule> rules) {
    this.self = self;
    this.rules = rules;
  }

  /// The map of another epoch is now to be decided.
  ///
  /// @param decides the council that decides it
  /// @param promised the highest ballot that this node promised before it started, perhaps its own
  void begin(long next, List<NodeId> decides, MapBallot promised) {
    epoch = next;
    council = decides;
    highest = promised;
    abandon();
  }

  boolean isBusy() {
    return !ballot.equals(MapBallot.ZERO);
  }

  /// Whether this attempt has already proposed a map.
  boolean hasProposed() {
    return proposal.isPresent();
  }

  /// Sets the map to propose if no member has accepted another one. Begins an attempt if there is
  /// none.
  void attempt(ClusterMap next) {
    candidate = Optional.of(next);
    if (!isBusy()) {
      ballot = new MapBallot(highest.round() + 1, self);
      highest = ballot;
    }
  }

  /// The message for a council member that has not answered. A member that has not promised
  /// anything would not accept.
  OfCouncil question(NodeId member) {
    return proposal.isPresent() && promises.containsKey(member)
        ? proposal.get()
        : new Prepare(epoch, ballot);
  }

  /// The council members that have not answered yet.
  List<NodeId> silent() {
    Set<NodeId> answered = proposal.isPresent() ? accepters : promises.keySet();
    return council.stream().filter(member -> !answered.contains(member)).toList();
  }

  /// Handles a promise.
  ///
  /// @return the members to which the proposal is to be sent now
  List<NodeId> promised(NodeId from, Promised promise) {
    if (!isCurrent(from, promise) || promises.putIfAbsent(from, promise) != null) {
      return List.of();
    }
    boolean own = promises.containsKey(self) || !rules.contains(Rule.PROMISE_TO_ONESELF);
    if (!isMajority(promises.size()) || !own) {
      return List.of();
    }
    boolean isLate = proposal.isPresent();
    var map = proposal.map(Accept::map).or(this::acceptedBefore).or(() -> candidate);
    var nonces = promises.values().stream().map(Promised::nonce).toList();
    proposal = map.map(chosen -> new Accept(epoch, ballot, chosen, nonces));
    return isLate ? List.of(from) : List.copyOf(promises.keySet());
  }

  void accepted(NodeId from, Accepted acceptance) {
    if (isCurrent(from, acceptance)) {
      accepters.add(from);
    }
  }

  /// The map that a majority has accepted in this attempt.
  Optional<ClusterMap> decided() {
    return isMajority(accepters.size()) ? proposal.map(Accept::map) : Optional.empty();
  }

  /// Handles a ballot of another member. Ends the current attempt if it is higher.
  ///
  /// @return whether it is higher than all known ones
  boolean heardOf(MapBallot other) {
    if (other.compareTo(highest) <= 0) {
      return false;
    }
    highest = other;
    abandon();
    return true;
  }

  /// Ends the current attempt.
  void abandon() {
    ballot = MapBallot.ZERO;
    candidate = Optional.empty();
    promises.clear();
    proposal = Optional.empty();
    accepters.clear();
  }

  private boolean isCurrent(NodeId from, OfCouncil answer) {
    return isBusy() && ballot.equals(answer.ballot()) && council.contains(from);
  }

  private boolean isMajority(int count) {
    return count * 2 > council.size();
  }

  private Optional<ClusterMap> acceptedBefore() {
    return promises.values().stream()
        .filter(_ -> rules.contains(Rule.PROPOSE_WHAT_WAS_ACCEPTED))
        .filter(promise -> promise.proposal().isPresent())
        .max(Comparator.comparing(Promised::accepted))
        .flatMap(Promised::proposal);
  }
}
