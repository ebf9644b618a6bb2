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

  /// For the end of a message: how a file of another store is made; empty text for other formats.
  String advice() {
    return switch (this) {
      case TSV, CSV, JSON -> "";
      case CONSUL -> "; load the output of 'consul kv export', not a snapshot";
      case ETCD -> "; load the output of 'etcdctl get --prefix \"\" -w json', not a snapshot";
    };
  }

  /// The name in the command line.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
