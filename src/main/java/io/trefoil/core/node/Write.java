package io.trefoil.core.node;

import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.model.table.LogHead;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.stabilization.protocol.SavedReplicas;

/// What a node writes to disk.
public sealed interface Write {

  /// Whether [WriteCounter] counts this write. Council members store each other's counts. If those
  /// writes were counted too, each would change a count and cause the next write, without end.
  default boolean isCounted() {
    return switch (this) {
      case OfMap(MapWrite.Remembered _), OfMap(MapWrite.Forgotten _), AtStop _, OfLog _, OfView _ ->
          false;
      case OfMap _, OfRegister _ -> true;
    };
  }

  /// Maps, and votes on maps.
  record OfMap(MapWrite write) implements Write {}

  /// What a clean stop saves. It is the last write of a run.
  record AtStop(SavedReplicas saved) implements Write {}

  /// Begins, continues or ends the change log on disk. Its changes come with their registers.
  record OfLog(LogHead head) implements Write {}

  /// Registers, and the metadata of replicas.
  record OfRegister(RegisterWrite write) implements Write {}

  /// Freezes or discards a view of the registers.
  record OfView(ViewWrite write) implements Write {}
}
