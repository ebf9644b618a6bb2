package io.trefoil.core.node;

import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.stabilization.protocol.SavedReplicas;

/// What a node writes to disk.
public sealed interface Write {

  /// Whether the write is counted. What a council member remembers of other nodes is not: else the
  /// members would keep each other writing.
  default boolean isCounted() {
    return switch (this) {
      case OfMap(MapWrite.Remembered _), OfMap(MapWrite.Forgotten _), AtStop _ -> false;
      case OfMap _, OfRegister _ -> true;
    };
  }

  /// Maps, and votes on maps.
  record OfMap(MapWrite write) implements Write {}

  /// The last write of a run.
  record AtStop(SavedReplicas saved) implements Write {}

  /// A register.
  record OfRegister(RegisterWrite write) implements Write {}
}
