package io.trefoil.runtime.access;

import java.util.Locale;

/// What a client may do. The roles `writer` and `backup` include `reader`, and an operator has all
/// roles.
public enum Role {
  /// Reads keys and the view of the cluster.
  READER,
  /// Writes keys.
  WRITER,

  /// Runs Lua scripts, on the keys that its other roles allow. Lua is C code in the node's process.
  SCRIPTER,
  /// Takes and reads snapshots, and records that a backup has finished.
  BACKUP,
  /// Gives admin commands to members and to the council, and restores a closed cluster.
  OPERATOR;

  /// The name in token files, such as `writer`.
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean includes(Role other) {
    return this == other
        || this == OPERATOR
        || ((this == WRITER || this == BACKUP) && other == READER);
  }

  /// Whether it is about the whole cluster, so that it needs a token and its use is logged.
  public boolean isPrivileged() {
    return this == BACKUP || this == OPERATOR;
  }
}
