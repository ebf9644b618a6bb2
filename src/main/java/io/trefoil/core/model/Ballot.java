package io.trefoil.core.model;

/// The number of one attempt to write a register. Higher ballots win. Ballots are unique, because a
/// node never repeats a draw. Safety depends on that, not on the clock (decision 0003).
///
/// A prepare draws a ballot with step 0. The ballots that differ from it only in their step are its
/// *term*. No other ballot lies between them.
///
/// @param epoch the partition's epoch in which the ballot was drawn; 0 only for [#ZERO]
/// @param at the node's hybrid time, or later
/// @param node the node that drew it
/// @param draw unique among all draws of that node: its run in the upper 24 bits, a counter below
/// @param step rises within a term: about the hybrid time since `at`
public record Ballot(long epoch, HybridTimestamp at, NodeId node, long draw, long step)
    implements Comparable<Ballot> {

  /// Below every drawn ballot: nothing is promised or accepted.
  public static final Ballot ZERO = new Ballot(0, HybridTimestamp.ZERO, NodeId.NONE, 0);

  private static final long GOLDEN = 0x9e3779b97f4a7c15L;

  /// The first ballot of a term.
  public Ballot(long epoch, HybridTimestamp at, NodeId node, long draw) {
    this(epoch, at, node, draw, 0);
  }

  /// The ballot of the same term with this step.
  public Ballot withStep(long other) {
    return other == step ? this : new Ballot(epoch, at, node, draw, other);
  }

  /// A higher ballot of the same term, made at this time, in milliseconds since 1970.
  public Ballot next(long wallMillis) {
    return withStep(Math.max(step + 1, HybridTimestamp.ofMillis(wallMillis).bits() - at.bits()));
  }

  /// The same, or a higher ballot of its term, whose [#time] is later than this.
  public Ballot after(HybridTimestamp earlier) {
    return time().compareTo(earlier) > 0 ? this : withStep(earlier.next().bits() - at.bits());
  }

  /// When it was made. A higher ballot of another term may have an earlier time.
  public HybridTimestamp time() {
    return new HybridTimestamp(at.bits() + step);
  }

  /// The same in milliseconds since 1970.
  public long millis() {
    return time().millis();
  }

  /// Whether the two differ in their steps at most.
  public boolean sharesTermWith(Ballot other) {
    return draw == other.draw
        && at.equals(other.at)
        && node.equals(other.node)
        && epoch == other.epoch;
  }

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
    order = order != 0 ? order : Long.compareUnsigned(draw, other.draw);
    return order != 0 ? order : Long.compareUnsigned(step, other.step);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Ballot that && step == that.step && sharesTermWith(that);
  }

  /// Spreads the few low bits in which successive ballots differ: hash tables with 100,000 ballots
  /// exist.
  @Override
  public int hashCode() {
    return (int) ((draw * 31 + node.bits() + at.bits() + step) * GOLDEN >>> 32);
  }

  @Override
  public String toString() {
    return epoch + "/" + at + "/" + node + "/" + Long.toHexString(draw) + "+" + step;
  }
}
