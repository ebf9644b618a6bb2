package io.trefoil.core.operation;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import java.util.List;
import java.util.Optional;

/// What must be true of a key for a change to be applied. An expired value counts as absent.
public sealed interface Condition {

  /// Whether the condition holds for a key.
  ///
  /// @param record the key's record; empty if it has none
  /// @param wallMillis the cluster time in milliseconds since 1970, which decides whether the value
  ///   has expired
  default boolean holdsFor(Optional<Record> record, long wallMillis) {
    return holdsFor(record.filter(r -> r.visibleAt(wallMillis)).map(Record::version));
  }

  /// Whether the condition holds for a key whose value has this version; empty if it has no value.
  default boolean holdsFor(Optional<Version> seen) {
    return switch (this) {
      case Always() -> true;
      case Absent() -> seen.isEmpty();
      case Present() -> seen.isPresent();
      case VersionIn(List<Version> versions) -> seen.isPresent() && versions.contains(seen.get());
    };
  }

  /// No condition.
  record Always() implements Condition {}

  /// The key has no value: create.
  record Absent() implements Condition {}

  /// The key has a value: update, delete.
  record Present() implements Condition {}

  /// The key has a value with one of these versions: compare and set.
  ///
  /// @param versions at least one
  record VersionIn(List<Version> versions) implements Condition {}
}
