package io.trefoil.core.operation;

import io.trefoil.core.model.Key;

/// Asks how many keys of a range have a value in some partitions. The outcome is [Outcome.Counted].
///
/// @param from the first partition
/// @param to the number after the last partition
/// @param after the range begins behind this key
/// @param end the range ends before this text
/// @param timeoutMillis the time for the answer
public record CountRequest(int from, int to, Key after, String end, long timeoutMillis)
    implements ClientRequest {}
