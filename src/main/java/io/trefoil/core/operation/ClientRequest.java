package io.trefoil.core.operation;

/// What a client asks of a node: an operation on one key, or work on many. The node answers each
/// with exactly one [Outcome].
public sealed interface ClientRequest
    permits Request, ListRequest, CountRequest, SnapshotRequest, IngestRequest {}
