package io.trefoil.core.model;

import java.util.HexFormat;
import java.util.Optional;

/// Identifies a snapshot of the cluster. It is written as 32 hexadecimal digits.
///
/// @param owner the node that took the snapshot
/// @param number unique on that node
public record SnapshotId(NodeId owner, long number) {

  private static final int HALF = 16;

  /// Reads what [#toString] wrote; empty for any other text.
  public static Optional<SnapshotId> parse(String text) {
    if (!text.matches("[0-9a-f]{32}")) {
      return Optional.empty();
    }
    NodeId owner = NodeId.parse(text.substring(0, HALF));
    return Optional.of(new SnapshotId(owner, HexFormat.fromHexDigitsToLong(text.substring(HALF))));
  }

  @Override
  public String toString() {
    return owner + HexFormat.of().toHexDigits(number);
  }
}
