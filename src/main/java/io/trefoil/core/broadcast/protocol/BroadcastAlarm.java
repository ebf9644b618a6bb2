package io.trefoil.core.broadcast.protocol;

import io.trefoil.core.model.NodeId;

/// A node has not answered its batch yet.
public record BroadcastAlarm(NodeId receiver) {}
