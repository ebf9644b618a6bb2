package io.trefoil.simulation.world;

import io.trefoil.core.node.Message;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.wire.packet.EncodedMessage;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/// Carries packets between hosts. It can lose, delay, duplicate and reorder them, and it can be
/// split. Hosts are identified by their numbers.
public final class VirtualNetwork {

  private static final int TAIL_FACTOR = 10;

  private final RandomGenerator random;
  private final int hosts;
  private final Map<Integer, LinkQuality> links = new LinkedHashMap<>();
  private final BitSet cuts = new BitSet();
  private final int[] parts;
  private final long[] packets;
  private final long[] bytes;
  private LinkQuality quality;
  private boolean whole = true;

  /// The size in bytes of the largest message that passes, for the hosts that have such a limit.
  final Map<Integer, Integer> largest = new LinkedHashMap<>();

  /// A network in which all links have the same quality.
  public VirtualNetwork(RandomGenerator random, int hosts, LinkQuality quality) {
    this.random = random;
    this.hosts = hosts;
    this.quality = quality;
    this.parts = new int[hosts];
    this.packets = new long[hosts];
    this.bytes = new long[hosts];
  }

  /// The packets that a host sent so far, lost ones included.
  public long packetsFrom(int host) {
    return packets[host];
  }

  /// The bytes that a host sent so far, as measured by the world's estimator.
  public long bytesFrom(int host) {
    return bytes[host];
  }

  /// Decides whether, how often and when a packet arrives.
  ///
  /// @param size in bytes
  /// @param delays receives the delay of each copy, in nanoseconds
  /// @return the number of copies that arrive: 0, 1 or 2
  public int carry(int from, int to, int size, long[] delays) {
    packets[from]++;
    bytes[from] += size;
    if (!whole && (parts[from] != parts[to] || cuts.get(from * hosts + to))) {
      return 0;
    }
    LinkQuality link = links.isEmpty() ? quality : links.getOrDefault(from * hosts + to, quality);
    if (happens(link.loss())) {
      return 0;
    }
    delays[0] = delay(link);
    if (!happens(link.duplication())) {
      return 1;
    }
    delays[1] = delay(link);
    return 2;
  }

  /// Sets all links that were not set individually.
  public void set(LinkQuality quality) {
    this.quality = quality;
  }

  /// Sets one direction between two hosts.
  public void set(int from, int to, LinkQuality quality) {
    links.put(from * hosts + to, quality);
  }

  /// Splits the network: hosts reach only hosts of the same group. Those in no group form another
  /// one.
  public void split(List<List<Integer>> groups) {
    Arrays.fill(parts, 0);
    for (int part = 0; part < groups.size(); part++) {
      for (int host : groups.get(part)) {
        parts[host] = part + 1;
      }
    }
    whole = false;
  }

  /// Cuts one direction between two hosts.
  public void cut(int from, int to) {
    cuts.set(from * hosts + to);
    whole = false;
  }

  /// Ends all splits, cuts and individual link settings.
  public void heal() {
    Arrays.fill(parts, 0);
    cuts.clear();
    links.clear();
    largest.clear();
    whole = true;
  }

  private boolean happens(double share) {
    return share > 0 && random.nextDouble() < share;
  }

  private long delay(LinkQuality link) {
    long least = link.least().toNanos();
    long most = link.most().toNanos();
    if (happens(link.tail())) {
      return random.nextLong(most, TAIL_FACTOR * most + 1);
    }
    return least == most ? least : random.nextLong(least, most + 1);
  }

  /// Whether a message is too large for the path between two hosts.
  boolean isTooLarge(int from, int to, Message message) {
    int limit =
        Math.min(
            largest.getOrDefault(from, Integer.MAX_VALUE),
            largest.getOrDefault(to, Integer.MAX_VALUE));
    return limit != Integer.MAX_VALUE
        && !(message instanceof Message.OfMembership)
        && EncodedMessage.of(message).bytes() > limit;
  }
}
