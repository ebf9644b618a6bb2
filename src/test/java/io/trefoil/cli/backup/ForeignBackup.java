package io.trefoil.cli.backup;

import io.trefoil.cli.backup.file.FileSummary;
import io.trefoil.cli.backup.file.Manifest;
import io.trefoil.cli.backup.file.PartitionRange;
import io.trefoil.cli.backup.file.RecordsWriter;
import io.trefoil.cli.backup.file.SavedRecord;
import io.trefoil.cli.backup.file.SourceCluster;
import io.trefoil.core.model.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Writes a backup of a cluster that does not exist.
public final class ForeignBackup {

  private static final int PARTITIONS_PER_FILE = 64;

  private ForeignBackup() {}

  /// Writes a backup with one key.
  ///
  /// @param cluster the cluster's name
  public static void write(Path folder, String cluster, String key) throws IOException {
    write(folder, cluster, key, 0);
  }

  /// The same with a value that expires.
  ///
  /// @param expiresAtMillis milliseconds since 1970; 0 for never
  public static void write(Path folder, String cluster, String key, long expiresAtMillis)
      throws IOException {
    write(folder, cluster, List.of(key), expiresAtMillis);
  }

  /// Writes a backup with one file for each key. Every value is one zero byte.
  static void write(Path folder, String cluster, List<String> keys, long expiresAtMillis)
      throws IOException {
    int partitions = (keys.size() - 1) * PARTITIONS_PER_FILE + 1;
    SourceCluster origin = new SourceCluster(cluster, "00000000000000ff", partitions);
    List<FileSummary> files = new ArrayList<>();
    for (PartitionRange range : PartitionRange.of(partitions)) {
      Key key = new Key(keys.get(files.size()));
      try (var writer = RecordsWriter.create(folder.resolve(range.fileName()), origin, range)) {
        writer.add(new SavedRecord(key, "text/plain", new byte[1], "1.2.3", expiresAtMillis));
        files.add(writer.finish());
      }
    }
    String at = "2026-11-23T00:00:00Z";
    new Manifest(origin, "", 1, 1, at, at, files).write(folder);
  }
}
