package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Key;

/// The address of a register in a request to a voter.
///
/// @param partition the number of the key's partition
/// @param epoch the partition's epoch in the sender's map. A voter that is in another epoch refuses
///   the request (`Rule.REFUSE_OTHER_EPOCH`)
public record KeyLocation(Key key, int partition, long epoch) {}
