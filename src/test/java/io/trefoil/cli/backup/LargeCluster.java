package io.trefoil.cli.backup;

import io.trefoil.core.model.Key;
import io.trefoil.core.ring.Partitions;
import java.util.List;
import java.util.stream.Stream;

/// Lets a backup take a cluster for a large one, which it lists partition by partition.
public final class LargeCluster {

  private LargeCluster() {}

  /// The few keys that are enough for that: they are all in the partition that a backup samples.
  public static List<String> keys(int partitions) {
    return Stream.iterate(0, i -> i + 1)
        .map(i -> "sampled " + i)
        .filter(key -> new Partitions(partitions).of(new Key(key)) == 0)
        .limit(BackupKeys.FEW_PER_PARTITION)
        .toList();
  }
}
