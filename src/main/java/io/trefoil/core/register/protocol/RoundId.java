package io.trefoil.core.register.protocol;

/// Identifies one round trip. An answer returns that of its request.
///
/// @param operation the asker's number for its question
/// @param round counts the sets of voters that were asked, from 1
public record RoundId(long operation, int round) {}
