package io.trefoil.storage;

import io.trefoil.core.model.Key;
import java.io.IOException;

/// A stored register has a wrong checksum or cannot be decoded. Only this node's replica of its
/// partition is damaged, not the whole store: everything else is checked when it is read.
public final class DamagedRegisterException extends IOException {

  private static final long serialVersionUID = 1;

  private final int partition;

  /// For a known register.
  public DamagedRegisterException(int partition, Key key, Exception cause) {
    super(
        "The register of key '"
            + key
            + "' in partition "
            + partition
            + " is damaged: "
            + cause.getMessage(),
        cause);
    this.partition = partition;
  }

  /// For an unknown register of a partition.
  public DamagedRegisterException(int partition, Exception cause) {
    super("A register in partition " + partition + " is damaged: " + cause.getMessage(), cause);
    this.partition = partition;
  }

  /// The partition whose replica is damaged.
  public int partition() {
    return partition;
  }
}
