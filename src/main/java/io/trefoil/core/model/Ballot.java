package io.trefoil.core.model;

/// The number of one attempt to write a register. Higher ballots win. Ballots are unique, because a
/// node never repeats a draw. Safety depends on that, not on the clock (decision 0003).
///
/// @param epoch the partition's epoch in which the ballot was drawn; 0 only for [#ZERO]
/// @param at the node's hybrid time, or later
/// @param node the node that drew it
/// @param draw unique among all draws of that node: its run in the upper 24 bits, a counter below
public record Ballot(long epoch, HybridTimestamp at, NodeId node, long draw)
    implements Comparable<Ballot> {

  /// Below every drawn ballot: nothing is promised or accepted.
  public static final Ballot ZERO = new Ballot(0, HybridTimestamp.ZERO, NodeId.NONE, 0);

  private static final long GOLDEN = 0x9e3779b97f4a7c15L;

  /// Below every ballot that is drawn in an epoch, and above those of all earlier epochs.
  public static Ballot lowestOf(long epoch) {
    return new Ballot(epoch, HybridTimestamp.ZERO, NodeId.NONE, 0);
  }

  /// Whether this ballot is higher than the other.
  public boolean above(Ballot other) {
    return compareTo(other) > 0;
  }

  /// The higher of the two.
  public Ballot max(Ballot other) {
    return above(other) ? this : other;
  }

  @Override
  public int compareTo(Ballot other) {
    int order = Long.compare(epoch, other.epoch);
    order = order != 0 ? order : at.compareTo(other.at);
    order = order != 0 ? order : node.compareTo(other.node);
    return order != 0 ? order : Long.compareUnsigned(draw, other.draw);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Ballot that
        && draw == that.draw
        && at.equals(that.at)
        && node.equals(that.node)
        && epoch == that.epoch;
  }

  /// Spreads the few low bits in which successive ballots differ: hash tables with 100,000 ballots
  /// exist.
  @Override
  public int hashCode() {
    return (int) ((draw * 31 + node.bits() + at.bits()) * GOLDEN >>> 32);
  }

  @Override
  public String toString() {
    return epoch + "/" + at + "/" + node + "/" + Long.toHexString(draw);
  }
}
