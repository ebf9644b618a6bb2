package io.trefoil.cli.backup.file;

import java.util.List;
import java.util.stream.IntStream;

/// The partitions whose records are in one file.
///
/// @param from the first partition
/// @param to the number after the last partition
public record PartitionRange(int from, int to) {

  private static final int PARTITIONS = 64;

  /// The ranges for all partitions of a cluster, 64 in each file.
  public static List<PartitionRange> of(int partitions) {
    return new PartitionRange(0, partitions).pieces();
  }

  /// This range in pieces of 64 partitions.
  public List<PartitionRange> pieces() {
    return IntStream.iterate(from, first -> first < to, first -> first + PARTITIONS)
        .mapToObj(first -> new PartitionRange(first, Math.min(to, first + PARTITIONS)))
        .toList();
  }

  /// The name of the file.
  public String fileName() {
    return "partitions-%07d-%07d.records".formatted(from, to - 1);
  }

  /// The ranges of a backup's files. The keys of a prefix have one file.
  public static List<PartitionRange> of(int partitions, String prefix) {
    return prefix.isEmpty() ? of(partitions) : List.of(new PartitionRange(0, partitions));
  }
}
