package io.trefoil.cli.load;

import java.util.Locale;

/// What a file of records looks like.
public enum FileFormat {
  /// Each line is a key, a tab and a value, or a record as JSON; see [ListedLine].
  TSV,
  /// Rows with a header; see [CsvReader].
  CSV,
  /// Documents; see [JsonReader].
  JSON,
  /// What `consul kv export` writes.
  CONSUL,
  /// What `etcdctl get --prefix '' -w json` writes.
  ETCD;

  /// Whether the user must say how its records get their keys, with a [DocumentLayout].
  boolean hasDocuments() {
    return this == CSV || this == JSON;
  }

  /// The name in the command line.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
