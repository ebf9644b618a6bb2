package io.trefoil.core.operation;

import io.trefoil.core.model.Value;
import java.util.List;

/// What the nodes have answered to a broadcast.
///
/// @param answers of the nodes that answered in time, including the sender
/// @param hasQuorum whether a majority of the council is among these nodes
public record BroadcastResult(List<Value> answers, boolean hasQuorum) {

  /// The maximum size of one node's answer, in bytes.
  public static final int MAX_ANSWER_BYTES = 64 << 10;
}
