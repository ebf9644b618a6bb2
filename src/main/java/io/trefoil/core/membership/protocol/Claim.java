package io.trefoil.core.membership.protocol;

import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import java.time.Duration;

/// One statement about the state of one member: the unit of gossip. Of two claims about the same
/// subject the higher (run, incarnation) wins, then the later [MemberState].
///
/// @param subject the member that the claim is about
/// @param run the subject's boot counter
/// @param incarnation how often the subject refuted an accusation in that run; only the subject
///   raises it
/// @param state the subject's state
/// @param accuser the node that made the claim: the subject itself, or the node that suspects it
/// @param absence the longest time that a restarting subject will be away; zero in every other
///   state
/// @param metadata the data that the subject last published about itself
public record Claim(
    NodeId subject,
    long run,
    long incarnation,
    MemberState state,
    NodeId accuser,
    Duration absence,
    NodeMetadata metadata) {

  private static final int FIXED_BYTES = 117;

  /// A packet leaves out a responsiveness that has the usual values.
  private static final int RESPONSIVENESS_BYTES = 7;

  /// The most refutations that a member can have made since others last heard of it. Without this
  /// limit a false claim could use up all incarnations, and the member could not refute any more.
  private static final long MAX_REFUTATIONS = 1 << 20;

  /// A claim of a member about itself.
  public static Claim own(
      NodeId self, long run, long incarnation, MemberState state, NodeMetadata metadata) {
    return new Claim(self, run, incarnation, state, self, Duration.ZERO, metadata);
  }

  /// The same evidence as an accusation of the subject.
  ///
  /// @param newState suspect or dead
  public Claim accusedBy(NodeId newAccuser, MemberState newState) {
    return new Claim(subject, run, incarnation, newState, newAccuser, Duration.ZERO, metadata);
  }

  /// Whether this claim replaces the other one about the same subject. Accuser and metadata do not
  /// count.
  public boolean overrides(Claim other) {
    return compareEvidence(other) > 0;
  }

  /// Compares (run, incarnation, state). Positive if this claim is the stronger evidence.
  public int compareEvidence(Claim other) {
    int byRun = Long.compare(run, other.run);
    if (byRun != 0) {
      return byRun;
    }
    int byIncarnation = Long.compare(incarnation, other.incarnation);
    return byIncarnation != 0 ? byIncarnation : state.compareTo(other.state);
  }

  /// Whether this claim is about the same process as the other one: one process never changes its
  /// run, its name or its address.
  public boolean isOfSameProcess(Claim other) {
    return run == other.run
        && isWithinReach(other)
        && metadata.fixed().equals(other.metadata.fixed());
  }

  /// Whether this claim shows the subject alive at another address than the other claim. The runs
  /// of two such claims say nothing about their order: one process may be a clone, which counts its
  /// runs by itself.
  public boolean isAliveElsewhere(Claim other) {
    return state == MemberState.ALIVE && !metadata.address().equals(other.metadata.address());
  }

  /// Whether both claims show the subject in the same state, with the same fixed data, and agree on
  /// which work it should get.
  public boolean saysSameAs(Claim other) {
    return state == other.state
        && metadata.asksForSameWork(other.metadata)
        && (metadata == other.metadata || metadata.fixed().equals(other.metadata.fixed()));
  }

  /// Whether the subject is alive, but has just started and is not ready for clients yet.
  public boolean isStarting() {
    return state == MemberState.ALIVE && metadata.responsiveness().isStarting();
  }

  /// Whether the subject can have raised its incarnation from the other claim's to this one's.
  public boolean isWithinReach(Claim other) {
    return incarnation - other.incarnation <= MAX_REFUTATIONS;
  }

  /// The next incarnation of the subject, after a stronger claim about this run. It is above that
  /// claim's, unless that one is out of reach.
  public long incarnationAgainst(Claim stronger) {
    return Math.min(stronger.incarnation, incarnation + MAX_REFUTATIONS - 1) + 1;
  }

  /// An upper bound of the claim's size in a packet, in bytes: texts in UTF-8, numbers at their
  /// longest.
  public int encodedBytes() {
    return FIXED_BYTES
        + (metadata.responsiveness().equals(Responsiveness.USUAL) ? 0 : RESPONSIVENESS_BYTES)
        + utf8Bytes(metadata.name())
        + utf8Bytes(metadata.address().host())
        + utf8Bytes(metadata.zone())
        + utf8Bytes(metadata.http());
  }

  private static int utf8Bytes(String text) {
    int bytes = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      bytes += c < 0x80 ? 1 : c < 0x800 ? 2 : 3;
    }
    return bytes;
  }
}
