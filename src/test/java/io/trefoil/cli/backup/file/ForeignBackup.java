package io.trefoil.cli.backup.file;

import io.trefoil.core.model.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Writes a backup of a cluster that does not exist. Every value is one zero byte.
public final class ForeignBackup {

  private ForeignBackup() {}

  /// The last backup in a target that has those of one cluster.
  public static Backup lastIn(BackupTarget target) throws IOException {
    return new BackupChoice(target, (address, _) -> address)
        .choose(Optional.empty(), true, _ -> {});
  }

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

  /// Writes a backup with one file for each key.
  public static Backup write(Path folder, String cluster, List<String> keys, long expiresAtMillis)
      throws IOException {
    Map<String, Long> expiries = new LinkedHashMap<>();
    keys.forEach(key -> expiries.put(key, expiresAtMillis));
    return write(folder, cluster, expiries);
  }

  /// The same with an expiry for each key.
  public static Backup write(Path folder, String cluster, Map<String, Long> expiries)
      throws IOException {
    var origin = new SourceCluster(cluster, "00000000000000ff", 1, "");
    var target = new FolderTarget(folder);
    List<FileSummary> files = new ArrayList<>();
    for (String key : expiries.keySet()) {
      var writer = new RecordsWriter(origin);
      writer.add(
          RecordsFileTest.encoded(
              new SavedRecord(
                  new Key(key), "text/plain", new byte[1], "1.2.3", expiries.get(key))));
      files.add(writer.store(target, "", files.size() + RecordsWriter.SUFFIX));
    }
    String at = "2026-11-23T00:00:00Z";
    var manifest = new Manifest(Frames.FORMAT, origin, "", 1, 1, at, at, files);
    target.put(Manifest.NAME, manifest.encode());
    return new Backup(target, "", manifest);
  }
}
