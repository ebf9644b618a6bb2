package io.trefoil.core.model.table;

/// A change of a register here that is on disk.
///
/// @param isCopied whether the record came from another voter's replica, not from a coordinator
public record AcceptedChange(int partition, HeldKey held, boolean isCopied) {}
