package io.trefoil.cli.backup;

import io.trefoil.cli.backup.file.Manifest;
import io.trefoil.cli.backup.file.PartitionRange;
import io.trefoil.cli.backup.file.RecordsWriter;
import io.trefoil.cli.backup.file.SavedRecord;
import io.trefoil.cli.backup.file.SourceCluster;
import io.trefoil.core.model.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Writes a backup of a cluster that does not exist.
public final class ForeignBackup {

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
    SourceCluster origin = new SourceCluster(cluster, "00000000000000ff", 1);
    PartitionRange partitionRange = PartitionRange.of(1).getFirst();
    try (RecordsWriter writer =
        RecordsWriter.create(folder.resolve(partitionRange.fileName()), origin, partitionRange)) {
      writer.add(
          new SavedRecord(new Key(key), "text/plain", new byte[1], "1.2.3", expiresAtMillis));
      String at = "2026-11-23T00:00:00Z";
      new Manifest(origin, "", 1, 1, at, at, List.of(writer.finish())).write(folder);
    }
  }
}
