package io.trefoil.cli.backup;

import io.trefoil.cli.backup.ClusterRecords.Keys;
import io.trefoil.cli.backup.file.PartitionRange;
import io.trefoil.core.model.Key;
import io.trefoil.core.ring.Partitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Finds the keys for each file of a backup.
///
/// A large cluster is listed partition by partition, which is the order of the data on its disks.
/// In a small cluster that would take thousands of requests that each find one key or none. So its
/// keys are listed all at once, and sorted into their partitions here.
@FunctionalInterface
interface BackupKeys {

  /// A cluster is small if its first partition has fewer keys than this. Keys are spread evenly, so
  /// one partition stands for all.
  int FEW_PER_PARTITION = 16;

  /// How many keys are held in memory. A cluster that turns out to have more is not small.
  int MAX_HELD = 100_000;

  /// Keys that are fetched one page at a time.
  @FunctionalInterface
  interface KeyPages {

    /// The page after a key, or the first one.
    Keys after(Optional<Key> key);
  }

  /// The listings that together have each key of a file once.
  List<KeyPages> of(PartitionRange file);

  /// The keys of a cluster that begin with a prefix, which may be empty.
  static BackupKeys in(ClusterRecords cluster, int partitions, String prefix) {
    if (!prefix.isEmpty()) {
      return _ -> List.of(after -> cluster.keys(prefix, after));
    }
    return allIfFew(cluster)
        .map(keys -> held(keys, new Partitions(partitions)))
        .orElseGet(() -> byPartition(cluster));
  }

  private static Optional<List<Key>> allIfFew(ClusterRecords cluster) {
    Keys sample = cluster.keys(0, Optional.empty());
    if (sample.keys().size() >= FEW_PER_PARTITION) {
      return Optional.empty();
    }
    List<Key> all = new ArrayList<>();
    Optional<Key> after = Optional.empty();
    do {
      Keys page = cluster.keys("", after);
      all.addAll(page.keys());
      after = page.next();
    } while (after.isPresent() && all.size() < MAX_HELD);
    return after.isEmpty() ? Optional.of(all) : Optional.empty();
  }

  private static BackupKeys held(List<Key> all, Partitions partitions) {
    Map<Integer, List<Key>> keys = all.stream().collect(Collectors.groupingBy(partitions::of));
    return file -> {
      List<Key> ofFile =
          numbers(file).boxed().flatMap(p -> keys.getOrDefault(p, List.of()).stream()).toList();
      return List.of(_ -> new Keys(ofFile, Optional.empty()));
    };
  }

  private static BackupKeys byPartition(ClusterRecords cluster) {
    return file ->
        numbers(file)
            .<KeyPages>mapToObj(partition -> after -> cluster.keys(partition, after))
            .toList();
  }

  private static IntStream numbers(PartitionRange file) {
    return IntStream.range(file.from(), file.to());
  }
}
