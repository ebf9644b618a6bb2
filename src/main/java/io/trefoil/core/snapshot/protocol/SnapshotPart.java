package io.trefoil.core.snapshot.protocol;

import io.trefoil.core.model.NodeId;

/// One node's part of a snapshot: a frozen view of its store.
///
/// @param number drawn by the holder. A late duplicate of a question may make it freeze its store
///   again, and the number tells the two views apart
public record SnapshotPart(NodeId holder, long number) {}
