package io.trefoil.core.membership.state;

import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.ViewDigest;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// The claims that one node holds about all members, itself included.
///
/// The claims lie in four regions of one array. A member changes its region by being swapped across
/// the borders between.
///
/// | region | members |
/// | --- | --- |
/// | self | this node |
/// | live | alive, restarting or suspect |
/// | not live | dead or left |
/// | expiring | dead or left since the last sweep or longer; the next sweep forgets them |
public final class MemberTable {

  private static final int SELF = 0;
  private static final int LIVE = 1;
  private static final int NOT_LIVE = 2;
  private static final int EXPIRING = 3;

  /// The most members that are held. More cannot be a cluster's.
  public static final int MAX_MEMBERS = 20_000;

  private final ClaimStore store = new ClaimStore();
  private final int[] ends = new int[EXPIRING + 1];
  private final int[] sums = new int[ViewDigest.BUCKETS];
  private final List<NodeId> changed = new ArrayList<>();
  private final int[] byState = new int[MemberState.values().length];
  private long changes;

  /// A table with this node alone.
  public MemberTable(Claim self) {
    store.append(self);
    Arrays.fill(ends, 1);
    count(self, 1);
  }

  /// Whether a state is dead or left.
  public static boolean isDeadOrLeft(MemberState state) {
    return state == MemberState.DEAD || state == MemberState.LEFT;
  }

  /// The claim held about a node; null if there is none. Not an `Optional`, because it is read for
  /// every claim of every packet.
  public Claim get(NodeId subject) {
    int slot = store.slotOf(subject);
    return slot < 0 ? null : store.at(slot);
  }

  /// Whether a node is alive, restarting or suspect.
  public boolean isLive(NodeId subject) {
    Claim held = get(subject);
    return held != null && !isDeadOrLeft(held.state());
  }

  /// Stores a claim, whatever was held about its subject before.
  public void put(Claim claim) {
    int slot = store.slotOf(claim.subject());
    boolean live = slot >= 0 && slot < ends[LIVE];
    if (slot != 0 && live == isDeadOrLeft(claim.state())) {
      changed.add(claim.subject());
    }
    if (slot < 0) {
      slot = store.append(claim);
      ends[EXPIRING]++;
      changes++;
    } else {
      changes += claim.saysSameAs(store.at(slot)) ? 0 : 1;
      count(store.at(slot), -1);
      store.replace(slot, claim);
    }
    count(claim, 1);
    int from = regionOf(slot);
    move(slot, from, regionFor(claim, from));
  }

  /// Whether another member can be held.
  public boolean hasRoom() {
    return store.size() < MAX_MEMBERS;
  }

  /// The number of live members besides this node.
  public int live() {
    return ends[LIVE] - ends[SELF];
  }

  /// The members besides this node that became live, or ceased to be, since the last call, in that
  /// order. A member may appear more than once.
  List<NodeId> takeChanged() {
    if (changed.isEmpty()) {
      return List.of();
    }
    List<NodeId> taken = List.copyOf(changed);
    changed.clear();
    return taken;
  }

  /// The number of members that are dead and not forgotten yet.
  public int dead() {
    return count(MemberState.DEAD);
  }

  /// The number of members in a state, this node included.
  public int count(MemberState state) {
    return byState[state.ordinal()];
  }

  /// Grows when a member is added or forgotten, and when a claim says something else than the one
  /// before ([Claim#saysSameAs]).
  public long changes() {
    return changes;
  }

  /// All claims held, in no particular order.
  public List<Claim> all() {
    List<Claim> all = new ArrayList<>(store.size());
    for (int slot = 0; slot < store.size(); slot++) {
      all.add(store.at(slot));
    }
    return all;
  }

  /// Different live members that match, chosen at random.
  ///
  /// @param count the most to return; if few of many members match, fewer may be found than exist
  public List<Claim> sample(int count, Predicate<Claim> fits, RandomGenerator random) {
    List<Claim> chosen = new ArrayList<>(count);
    int live = live();
    if (live == 0) {
      return chosen;
    }
    boolean few = live <= 3 * count;
    int first = random.nextInt(live);
    for (int tries = 0; tries < (few ? live : 4 * count) && chosen.size() < count; tries++) {
      int offset = few ? (first + tries) % live : random.nextInt(live);
      Claim candidate = store.at(ends[SELF] + offset);
      if (fits.test(candidate) && !chosen.contains(candidate)) {
        chosen.add(candidate);
      }
    }
    return chosen;
  }

  /// A dead member, chosen at random; empty if a few tries find none.
  public Optional<Claim> randomDead(RandomGenerator random) {
    int notLive = ends[EXPIRING] - ends[LIVE];
    for (int tries = 0; tries < 8 && notLive > 0; tries++) {
      Claim candidate = store.at(ends[LIVE] + random.nextInt(notLive));
      if (candidate.state() == MemberState.DEAD) {
        return Optional.of(candidate);
      }
    }
    return Optional.empty();
  }

  /// Forgets the members that were dead or left already at the last sweep.
  public void sweep() {
    for (int slot = ends[NOT_LIVE]; slot < ends[EXPIRING]; slot++) {
      count(store.at(slot), -1);
    }
    if (ends[NOT_LIVE] < ends[EXPIRING]) {
      store.truncate(ends[NOT_LIVE]);
      changes++;
    }
    ends[EXPIRING] = ends[NOT_LIVE];
    ends[NOT_LIVE] = ends[LIVE];
  }

  /// A summary of the claims about live members, this node included; kept up to date with every
  /// change.
  public ViewDigest digest() {
    return new ViewDigest(sums);
  }

  /// The numbers of the buckets in which the other digest differs, increasing.
  public List<Integer> differing(ViewDigest other) {
    List<Integer> buckets = new ArrayList<>();
    for (int bucket = 0; bucket < sums.length; bucket++) {
      if (sums[bucket] != other.sum(bucket)) {
        buckets.add(bucket);
      }
    }
    return buckets;
  }

  /// All claims about the subjects of some buckets, also those about members that are dead or left.
  public List<Claim> inBuckets(List<Integer> buckets) {
    List<Claim> claims = new ArrayList<>();
    for (int bucket : buckets) {
      if (bucket < 0 || bucket >= ViewDigest.BUCKETS) {
        continue; // A peer's mistake must not stop this node.
      }
      claims.addAll(store.inBucket(bucket));
    }
    return claims;
  }

  private int regionOf(int slot) {
    int region = SELF;
    while (slot >= ends[region]) {
      region++;
    }
    return region;
  }

  private static int regionFor(Claim claim, int now) {
    if (now == SELF) {
      return SELF;
    }
    return isDeadOrLeft(claim.state())
        ? Math.max(NOT_LIVE, now == EXPIRING ? EXPIRING : NOT_LIVE)
        : LIVE;
  }

  private void move(int slot, int from, int to) {
    int at = slot;
    for (int region = from; region < to; region++) {
      int last = --ends[region];
      store.swap(at, last);
      at = last;
    }
    for (int region = from; region > to; region--) {
      int first = ends[region - 1]++;
      store.swap(at, first);
      at = first;
    }
  }

  private void count(Claim claim, int sign) {
    byState[claim.state().ordinal()] += sign;
    if (!isDeadOrLeft(claim.state())) {
      sums[ClaimStore.bucketOf(claim.subject())] += sign * fingerprint(claim);
    }
  }

  private static int fingerprint(Claim claim) {
    long evidence = claim.run() * 31 + claim.incarnation() * 8 + claim.state().ordinal();
    return (int) ClaimStore.mix(claim.subject().bits() ^ ClaimStore.mix(evidence));
  }
}
