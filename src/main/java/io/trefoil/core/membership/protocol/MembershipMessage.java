package io.trefoil.core.membership.protocol;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.time.Duration;
import java.util.List;

/// The messages between members (docs/internals/membership.md). `claims` is gossip that travels
/// along. If the receiver itself is accused, that accusation comes first.
public sealed interface MembershipMessage {

  /// Asks whether the target is alive. Answered by [Ack], or by [WrongTarget].
  ///
  /// @param number drawn by the sender and never repeated in its run; the answer carries it
  /// @param target the node that the ping is meant for
  /// @param sender the sender's claim about itself
  record Ping(long number, NodeId target, Claim sender, List<Claim> claims)
      implements MembershipMessage {}

  /// The target is alive. Answers [Ping], and [Relay] if the target answered the relay's ping.
  ///
  /// @param number the number of the ping or relay request
  /// @param responder the target's claim about itself, also when a relay passes it on
  record Ack(long number, Claim responder, List<Claim> claims) implements MembershipMessage {}

  /// Asks another member to ping the target. Answered by [Ack] or, before the timeout, by [Nack].
  ///
  /// @param number drawn by the sender; the answer carries it
  /// @param target the node to ping, and its address
  /// @param timeout how long the sender waits for the answer
  record Relay(long number, Peer target, Duration timeout, List<Claim> claims)
      implements MembershipMessage {}

  /// The relay is alive, but the target did not answer it. Answers [Relay].
  record Nack(long number) implements MembershipMessage {}

  /// Another node has the address that was pinged. Answers [Ping].
  ///
  /// @param number the ping's
  /// @param meant the target that the ping named
  /// @param sender the claim of the node that has the address now
  record WrongTarget(long number, NodeId meant, Claim sender) implements MembershipMessage {}

  /// Claims without a question.
  record Gossip(List<Claim> claims) implements MembershipMessage {}

  /// Asks a seed, whose identity need not be known, to admit the sender as a member. The seed first
  /// pings the sender's address. After the ack it answers with [Welcome].
  ///
  /// @param number drawn by the sender; the answer carries it
  record Join(long number, Claim sender) implements MembershipMessage {}

  /// All claims that the sender holds, those about dead and left members too. Answers [Join]. Large
  /// in large clusters.
  record Welcome(long number, Claim sender, List<Claim> claims) implements MembershipMessage {}

  /// Asks whether the receiver holds the same view. Answered by [Differ], or not at all if the
  /// views are equal.
  record Compare(ViewDigest viewDigest) implements MembershipMessage {}

  /// The views differ. Answers [Compare], and is answered by [Reconcile].
  ///
  /// @param buckets the numbers of the buckets that differ, increasing, 0 to 255
  /// @param claims all claims that the sender holds in these buckets
  record Differ(List<Integer> buckets, List<Claim> claims) implements MembershipMessage {}

  /// All claims that the sender holds in the buckets that differ. Answers [Differ].
  record Reconcile(List<Claim> claims) implements MembershipMessage {}
}
