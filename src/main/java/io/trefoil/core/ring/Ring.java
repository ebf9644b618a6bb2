package io.trefoil.core.ring;

import io.trefoil.core.model.Check;
import io.trefoil.core.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/// The target nodes of every partition: a pure function of the nodes, in any order. The cluster map
/// says which nodes store a partition now; the ring says which ones should.
///
/// A node of weight w has w * virtualNodes virtual nodes. Their places on the ring are hashes of
/// the node's id, rounded down to the start of a partition. The first distinct nodes clockwise from
/// the start of a partition store it. A node whose machine or zone already has a replica is skipped
/// if there is another one.
///
/// ## The order of nodes at one place
///
/// After rounding, many nodes share a place (with 30 nodes, seven or eight virtual nodes on each of
/// 4,096). So the order at one place decides most of the distribution. It goes by *passes*: in each
/// pass every node takes as many virtual nodes as its weight, and an earlier pass comes before a
/// later one. Within a pass the lower hash comes first. So all nodes collect first, second and
/// third positions at the same rate, while an order by hash alone would leave this to chance. The
/// variance of the load falls to 0.31 and its spread to 0.56 of that. The reason: a virtual node
/// gets one of the first three positions with a probability f that falls from 1 to 0 over the
/// passes, so the variance is the sum of f(1-f) instead of f, with f = P[Poisson(x) <= 2]. The
/// tables of Maglev are filled in passes for the same reason (Eisenbud et al., NSDI 2016, section
/// 3.4). `BalanceTest` checks the balance.
///
/// The place of a node does not depend on other nodes. So a new node only moves others back, a
/// leaving one only lets them move up, and nothing moves between nodes that stay (except for zones
/// and machines).
///
/// With virtualNodes = 1 and weights of 1 there is one pass, ordered by hash. This is the classic
/// ring: the three successive nodes at or clockwise of a partition's start store it.
public final class Ring {

  private final List<RingMember> members;

  /// The zone and the machine of each node, as numbers.
  private final int[] zoneOf;

  private final int[] machineOf;
  private final int zones;

  /// The nodes by number, in ring order, and for each partition the index at which its search
  /// begins.
  private final int[] order;

  private final int[] first;

  /// Places the nodes on the ring.
  ///
  /// @param members distinct nodes of weight 1 or more; those without a zone form one zone
  ///   together, because nothing says that they fail independently
  /// @param partitions how the ring is divided
  /// @param virtualNodes number of virtual nodes of a node of weight 1; 1 or more
  public Ring(List<RingMember> members, Partitions partitions, int virtualNodes) {
    Check.that(virtualNodes >= 1, "a member has at least one virtual node");
    Check.that(members.stream().allMatch(m -> m.weight() >= 1), "a member's weight is above 0");
    long ids = members.stream().map(RingMember::id).distinct().count();
    Check.that(ids == members.size(), "a member stands on the ring under one id only");
    this.members = List.copyOf(members);
    zoneOf = number(members, RingMember::zone);
    machineOf = number(members, RingMember::machineOrOwn);
    zones = Arrays.stream(zoneOf).max().orElse(0) + 1;
    first = new int[partitions.count()];
    order = place(partitions, virtualNodes);
  }

  /// The target of every partition, by its number: see [#replicas(int, int)].
  public List<List<NodeId>> replicas(int replicas) {
    var sets = new ArrayList<List<NodeId>>(first.length);
    for (int partition = 0; partition < first.length; partition++) {
      sets.add(replicas(partition, replicas));
    }
    return List.copyOf(sets);
  }

  /// The target of one partition, in ring order.
  ///
  /// Each replica goes to a machine with the fewest replicas so far, among those to a zone with the
  /// fewest, and among those to the first node on the ring.
  ///
  /// @param replicas number of nodes to choose; if there are fewer, all of them
  public List<NodeId> replicas(int partition, int replicas) {
    int[] chosen = new int[Math.min(replicas, members.size())];
    for (int count = 0; count < chosen.length; count++) {
      int least = leastCrowding(chosen, count);
      int step = first[partition];
      while (crowding(order[step % order.length], chosen, count) > least) {
        step++;
      }
      chosen[count] = order[step % order.length];
    }
    return Arrays.stream(chosen).mapToObj(member -> members.get(member).id()).toList();
  }

  /// The search ends early in a large cluster, because no node can do better than an even spread
  /// over the zones.
  private int leastCrowding(int[] chosen, int count) {
    int least = Integer.MAX_VALUE;
    for (int member = 0; member < members.size() && least > count / zones; member++) {
      least = Math.min(least, crowding(member, chosen, count));
    }
    return least;
  }

  /// How many of the first `count` chosen nodes share a node's zone. One that shares its machine
  /// counts for more than all of those.
  private int crowding(int member, int[] chosen, int count) {
    int crowding = 0;
    for (int i = 0; i < count; i++) {
      if (chosen[i] == member) {
        return Integer.MAX_VALUE;
      }
      crowding += zoneOf[chosen[i]] == zoneOf[member] ? 1 : 0;
      crowding += machineOf[chosen[i]] == machineOf[member] ? chosen.length : 0;
    }
    return crowding;
  }

  private static int[] number(List<RingMember> members, Function<RingMember, String> domain) {
    var numbers = new TreeMap<String, Integer>();
    return members.stream()
        .mapToInt(member -> numbers.computeIfAbsent(domain.apply(member), _ -> numbers.size()))
        .toArray();
  }

  /// The nodes at the start of each partition, in order. Also sets the index at which each
  /// partition begins.
  private int[] place(Partitions partitions, int virtualNodes) {
    int total = virtualNodes * members.stream().mapToInt(RingMember::weight).sum();
    int[] spots = new int[total];
    int[] numbers = new int[total];
    int n = 0;
    for (int pass = 0; pass < virtualNodes; pass++) {
      for (var point : pointsOf(pass)) {
        spots[n] = partitions.of(point.position);
        numbers[n++] = point.number;
      }
    }
    return distinct(spots, numbers);
  }

  /// Groups the virtual nodes by place, in the given order, with each node once per place. The time
  /// is linear in the number of virtual nodes: a large cluster has millions.
  private int[] distinct(int[] spots, int[] numbers) {
    int[] ends = new int[first.length];
    for (int spot : spots) {
      ends[spot]++;
    }
    for (int spot = 1; spot < ends.length; spot++) {
      ends[spot] += ends[spot - 1];
    }
    int[] gathered = new int[numbers.length];
    int[] next = ends.clone();
    for (int n = spots.length - 1; n >= 0; n--) {
      gathered[--next[spots[n]]] = numbers[n];
    }
    int[] lastSpot = new int[members.size()];
    Arrays.fill(lastSpot, -1);
    int size = 0;
    for (int spot = 0; spot < first.length; spot++) {
      first[spot] = size;
      for (int n = next[spot]; n < ends[spot]; n++) {
        int member = gathered[n];
        if (lastSpot[member] != spot) {
          lastSpot[member] = spot;
          gathered[size++] = member;
        }
      }
    }
    return Arrays.copyOf(gathered, size);
  }

  private List<Point> pointsOf(int pass) {
    var points = new ArrayList<Point>();
    for (int number = 0; number < members.size(); number++) {
      var member = members.get(number);
      for (int i = 0; i < member.weight(); i++) {
        long position = RingPosition.of(member.id(), pass * member.weight() + i);
        points.add(new Point(position, member, number));
      }
    }
    points.sort(Ring::clockwise);
    return points;
  }

  private static int clockwise(Point one, Point other) {
    int order = Long.compareUnsigned(one.position, other.position);
    return order != 0 ? order : one.member.id().compareTo(other.member.id());
  }

  /// One virtual node.
  private record Point(long position, RingMember member, int number) {}
}
