package io.trefoil.core.membership.state;

import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.state.GossipQueue.Slot;
import io.trefoil.core.model.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The claims that this node still has to spread: one slot per subject, in which the newest claim
/// replaces the older one. The order is: own claims, then dead and left, then suspect and
/// restarting together with refutations, then alive. Among equals the least sent goes first. A
/// claim is dropped when it was sent often enough.
///
/// Refutations rank with accusations, not with other alive claims. Otherwise many accusations would
/// hold every refutation back, and all accused members would be declared dead.
///
/// An alive claim received again from others counts as sent three times. When a thousand nodes
/// start together, each spreads a thousand claims that most already know. This way each claim is
/// sent about a quarter as often, c = 1.25*log2(N) times. That misses a share of exp(-c) = N^-1.8
/// of the members, less than one, and anti-entropy finds that one. Accusations are spread in full.
///
/// When too many claims wait, the least important and most sent one is left to anti-entropy.
public final class GossipBuffer {

  private static final int OWN_RANK = 0;
  private static final int DEAD_RANK = 1;
  private static final int SUSPECT_RANK = 2;
  private static final int ALIVE_RANK = 3;
  private static final int SENDS_PER_HEARING = 3;
  private static final int MAX_CLAIMS = 2_048;
  private static final int MIN_CLAIM_BYTES = 117;

  private final NodeId self;
  private final Map<NodeId, Slot> slots = new LinkedHashMap<>();
  private final GossipQueue queue = new GossipQueue();

  GossipBuffer(NodeId self) {
    this.self = self;
  }

  public boolean isEmpty() {
    return slots.isEmpty();
  }

  int size() {
    return slots.size();
  }

  /// Spreads a claim, in place of the older one about its subject.
  public void add(Claim claim) {
    add(claim, rank(claim));
  }

  /// Spreads a claim by which a member refuted an accusation.
  void addRefutation(Claim claim) {
    add(claim, Math.min(SUSPECT_RANK, rank(claim)));
  }

  private void add(Claim claim, int rank) {
    Slot slot = new Slot(claim, rank);
    Slot old = slots.put(claim.subject(), slot);
    if (old != null) {
      queue.remove(old);
    }
    queue.append(slot);
    if (slots.size() > MAX_CLAIMS) {
      drop(queue.last());
    }
  }

  /// Another member sent a claim that is waiting here, so fewer members still need it.
  void heardAgain(Claim claim) {
    Slot slot = slots.get(claim.subject());
    if (slot != null && slot.rank == ALIVE_RANK && slot.claim.compareEvidence(claim) == 0) {
      sent(slot, SENDS_PER_HEARING);
    }
  }

  /// Takes the claims for one packet.
  ///
  /// @param roomBytes the space in the packet
  /// @param times how often each claim is sent in total
  /// @param except a subject that does not need its own claim: it counts as sent, but is left out
  List<Claim> take(int roomBytes, int times, NodeId except) {
    if (slots.isEmpty()) {
      return List.of();
    }
    List<Claim> claims = new ArrayList<>();
    for (Slot slot : choose(roomBytes, except)) {
      if (!slot.claim.subject().equals(except)) {
        claims.add(slot.claim);
      }
      if (slot.sent + 1 < times) {
        sent(slot, 1);
      } else {
        drop(slot);
      }
    }
    return List.copyOf(claims);
  }

  private List<Slot> choose(int roomBytes, NodeId except) {
    List<Slot> chosen = new ArrayList<>();
    int[] room = {roomBytes};
    queue.visit(
        slot -> {
          int bytes = slot.claim.subject().equals(except) ? 0 : slot.bytes;
          if (bytes <= room[0]) {
            chosen.add(slot);
            room[0] -= bytes;
          }
          return room[0] >= MIN_CLAIM_BYTES;
        });
    return chosen;
  }

  private void sent(Slot slot, int more) {
    queue.remove(slot);
    slot.sent += more;
    queue.append(slot);
  }

  private void drop(Slot slot) {
    slots.remove(slot.claim.subject());
    queue.remove(slot);
  }

  private int rank(Claim claim) {
    if (claim.subject().equals(self)) {
      return OWN_RANK;
    }
    return switch (claim.state()) {
      case DEAD, LEFT -> DEAD_RANK;
      case SUSPECT, RESTARTING -> SUSPECT_RANK;
      case ALIVE -> ALIVE_RANK;
    };
  }
}
