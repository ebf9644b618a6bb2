package io.trefoil.core.model.table;

/// A change of a local register that has become durable. The watch machine is told of each.
///
/// @param isCopied whether stabilization copied the record from another voter, instead of a
///   proposer sending it
public record AcceptedChange(int partition, HeldKey held, boolean isCopied) {}
