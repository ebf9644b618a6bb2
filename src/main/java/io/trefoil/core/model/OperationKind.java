package io.trefoil.core.model;

import java.util.Locale;

/// The kind of an operation: its name in the operation log and the metrics.
public enum OperationKind {
  CREATE,
  READ,
  UPDATE,
  WRITE,
  DELETE,
  ADD,
  /// Sets or removes an expiry.
  EXPIRE,
  /// Runs a program, such as a command of the Redis protocol.
  CALL,
  /// Reads the registers of all replicas, as the explain command does.
  INSPECT,
  /// The store's own work on a key, such as completing a write that some voter missed.
  REPAIR,
  /// A transaction as a whole, or one of its reads.
  TRANSACTION,
  /// A transaction locks a key.
  LOCK,
  /// A transaction stores its decision.
  COMMIT,
  /// A transaction frees a key, with or without writing it.
  RELEASE;

  /// The name in lower case, as logged.
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
