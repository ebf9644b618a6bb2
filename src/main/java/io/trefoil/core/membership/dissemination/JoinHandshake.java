package io.trefoil.core.membership.dissemination;

import io.trefoil.core.machine.Event;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.membership.protocol.MembershipTurn;
import io.trefoil.core.membership.state.ClaimRules;
import io.trefoil.core.membership.state.ClaimSource;
import io.trefoil.core.membership.state.MemberTable;
import io.trefoil.core.membership.state.SwimContext;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;

/// Admits nodes that are not live members, after both directions of the connection were proved.
///
/// A packet from a node proves that its packets arrive here. It does not prove that packets from
/// here arrive there. With a one-way failure or a wrong address the node would be suspected right
/// after it was admitted, again and again. So this node first pings the claimed address, and only
/// the ack makes the sender a member. If the sender is held dead, the ping carries the accusation
/// and the ack carries the refutation.
public final class JoinHandshake {

  private static final int MAX_CONTACTS = 4_096;
  private static final int TIMEOUT_PERIODS = 4;
  private static final long MEMORY_NANOS = Duration.ofMinutes(2).toNanos();

  private final SwimContext context;
  private final ClaimRules rules;
  private final AntiEntropy antiEntropy;
  private final SequencedMap<Long, Contact> contacts = new LinkedHashMap<>();

  /// When each subject of a claim was last asked, the earliest first. Only the last moments.
  private final SequencedMap<NodeId, Long> asked = new LinkedHashMap<>();

  private boolean established;

  /// When a node of another cluster last answered.
  private OptionalLong metOtherNanos = OptionalLong.empty();

  public JoinHandshake(SwimContext context, ClaimRules rules, AntiEntropy antiEntropy) {
    this.context = context;
    this.rules = rules;
    this.antiEntropy = antiEntropy;
  }

  /// Handles a sender's claim about itself.
  ///
  /// @param answered whether the sender also gets an answer to its message, which will carry any
  ///   accusation
  public void heard(Claim sender, Peer from, boolean answered, MembershipTurn turn) {
    Claim held = context.table.get(sender.subject());
    boolean wins = held == null || sender.overrides(held);
    boolean isBack = wins && !context.table.isLive(sender.subject());
    if (!isBack || MemberTable.isDeadOrLeft(sender.state())) {
      rules.apply(sender, ClaimSource.SENDER, turn);
    } else if (isOfOtherCluster(sender) || held == null && !context.table.hasRoom()) {
      // The sender will not be admitted, and may not admit this node either. If both answered every
      // ping with a new handshake, they would ping each other for ever. So send only a single
      // check.
      ask(sender, turn);
    } else {
      contact(SwimContext.peerOf(sender), OptionalLong.empty(), turn);
    }
    if (!answered && !wins) {
      sendAccusation(sender, from, turn);
    }
  }

  /// Handles the claim of a node that was just reached in both directions. If it was not a live
  /// member before, it may belong to another part of the cluster, so the views are compared too.
  public void reached(Claim sender, Peer from, MembershipTurn turn) {
    if (admit(sender, from, turn) && context.table.live() > 1) {
      antiEntropy.begin(SwimContext.peerOf(sender), turn);
    }
  }

  /// A node asks to be admitted.
  public void join(Claim sender, long number, MembershipTurn turn) {
    Claim held = context.table.get(sender.subject());
    if (context.table.isLive(sender.subject()) && sender.isOfSameProcess(held)) {
      rules.apply(sender, ClaimSource.SENDER, turn);
      welcome(SwimContext.peerOf(sender), number, turn);
    } else {
      contact(SwimContext.peerOf(sender), OptionalLong.of(number), turn);
    }
  }

  /// Pings a node to prove both directions.
  public void contact(Peer peer, OptionalLong joinNumber, MembershipTurn turn) {
    if (contacts.size() < MAX_CONTACTS) {
      long number = context.nextNumber();
      contacts.put(number, new Contact(peer, joinNumber, false, turn.nanos()));
      turn.send(peer, context.ping(number, peer.id()));
    }
  }

  /// Asks the subject of a claim whether it is there. It gets one small ping, because anybody can
  /// make a claim with any address. If the ping is lost, the next claim about the subject repeats
  /// it.
  public void ask(Claim claim, MembershipTurn turn) {
    long since = turn.nanos() - context.settings.gossip().every().toNanos();
    while (!asked.isEmpty() && asked.firstEntry().getValue() <= since) {
      asked.pollFirstEntry();
    }
    if (contacts.size() < MAX_CONTACTS
        && asked.putIfAbsent(claim.subject(), turn.nanos()) == null) {
      long number = context.nextNumber();
      Peer peer = SwimContext.peerOf(claim);
      contacts.put(number, new Contact(peer, OptionalLong.empty(), true, turn.nanos()));
      turn.send(peer, context.pingWithoutGossip(number, claim));
    }
  }

  /// Handles an ack.
  ///
  /// @return false if it does not answer a ping of this class
  public boolean acknowledged(long number, Claim responder, Peer from, MembershipTurn turn) {
    Contact contact = contacts.get(number);
    if (contact == null || !contact.peer.id().equals(responder.subject())) {
      return false;
    }
    contacts.remove(number);
    if (contact.joinNumber.isEmpty() && !contact.isKnownToOthers) {
      reached(responder, from, turn);
      return true;
    }
    admit(responder, from, turn);
    if (contact.joinNumber.isPresent() && context.table.isLive(responder.subject())) {
      welcome(from, contact.joinNumber.getAsLong(), turn);
    }
    return true;
  }

  /// Another node answered a ping of this class.
  ///
  /// @return the peer that the ping was meant for; empty if there was no such ping
  public Optional<Peer> wrongTarget(long number, NodeId meant) {
    Contact contact = contacts.get(number);
    if (contact == null || !contact.peer.id().equals(meant)) {
      return Optional.empty();
    }
    return Optional.of(contacts.remove(number).peer);
  }

  /// Drops pings that were not answered in time.
  public void expire(MembershipTurn turn) {
    long timeout = context.settings.period().toNanos() * TIMEOUT_PERIODS;
    while (!contacts.isEmpty()
        && turn.nanos() - contacts.firstEntry().getValue().sinceNanos > timeout) {
      contacts.pollFirstEntry();
    }
  }

  /// Drops state about members that the table has forgotten.
  void removeForgotten() {
    rules.removeForgotten();
  }

  /// Whether this node has sent or received a whole table. Only after that are claims from a table
  /// updates to its neighbours.
  public boolean isEstablished() {
    return established;
  }

  /// This node received a whole table.
  public void welcomed() {
    established = true;
  }

  /// Whether a node of another cluster with the same name answered in the last minutes.
  public boolean hasMetOtherCluster(long nanos) {
    return metOtherNanos.isPresent() && nanos - metOtherNanos.getAsLong() < MEMORY_NANOS;
  }

  private boolean isOfOtherCluster(Claim sender) {
    return sender.metadata().isOfOtherCluster(context.ownClaim.claim().metadata());
  }

  /// A node belongs to another cluster of the same name. It may have founded that one after it was
  /// admitted here.
  private void refuse(Claim sender, MembershipTurn turn) {
    if (!hasMetOtherCluster(turn.nanos())) {
      turn.announce(
          new Event.OtherClusterMet(sender.metadata().name(), sender.metadata().address()));
    }
    metOtherNanos = OptionalLong.of(turn.nanos());
    if (context.table.isLive(sender.subject())) {
      rules.declareDead(context.table.get(sender.subject()), turn);
    }
  }

  /// @return whether the sender became a live member just now
  private boolean admit(Claim sender, Peer from, MembershipTurn turn) {
    if (isOfOtherCluster(sender)) {
      refuse(sender, turn);
      return false;
    }
    boolean known = context.table.isLive(sender.subject());
    rules.apply(sender, ClaimSource.SUBJECT, turn);
    sendAccusation(sender, from, turn);
    return !known && context.table.isLive(sender.subject());
  }

  private void welcome(Peer to, long number, MembershipTurn turn) {
    established = true;
    turn.send(
        to, new MembershipMessage.Welcome(number, context.ownClaim.claim(), context.table.all()));
  }

  /// Tells an accused member that calls itself alive about the accusation.
  private void sendAccusation(Claim sender, Peer from, MembershipTurn turn) {
    Claim held = context.table.get(sender.subject());
    if (held != null
        && sender.state() == MemberState.ALIVE
        && SwimContext.isAccusation(held)
        && held.overrides(sender)) {
      turn.send(from, new MembershipMessage.Gossip(List.of(held)));
    }
  }

  /// A ping of this class.
  ///
  /// @param joinNumber the number of the join request that it answers
  /// @param isKnownToOthers whether others told about the node, so that it belongs to this cluster
  private record Contact(
      Peer peer, OptionalLong joinNumber, boolean isKnownToOthers, long sinceNanos) {}
}
