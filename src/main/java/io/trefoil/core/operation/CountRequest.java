package io.trefoil.core.operation;

import io.trefoil.core.model.table.CountedKeys;

/// Asks how many keys have a value. The outcome is [Outcome.Counted].
///
/// @param timeoutMillis for how long the voters may be silent. While they report progress, the
///   count goes on
public record CountRequest(CountedKeys keys, long timeoutMillis) implements ClientRequest {}
