package io.trefoil.core.register.protocol;

/// Identifies one round trip. An answer carries the id of its request, so that the sender can
/// ignore answers to earlier requests.
///
/// @param operation the sender's number for the question, which it never uses again
/// @param round starts at 1, and rises when the question is put to the voters of a new epoch
public record RoundId(long operation, int round) {}
