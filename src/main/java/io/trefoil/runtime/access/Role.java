package io.trefoil.runtime.access;

import java.util.Locale;

/// What a client may do. A writer is also a reader, and an operator has all roles.
public enum Role {
  /// Reads keys and the view of the cluster.
  READER,
  /// Writes keys.
  WRITER,

  /// Runs Lua scripts, on the keys that its other roles allow. Lua is C code in the node's process.
  SCRIPTER,
  /// Gives admin commands to members and to the council, and takes snapshots for backups.
  OPERATOR;

  /// The name in token files, such as `writer`.
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean includes(Role other) {
    return this == other || this == OPERATOR || (this == WRITER && other == READER);
  }
}
