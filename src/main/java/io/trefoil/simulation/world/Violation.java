package io.trefoil.simulation.world;

/// A broken rule.
///
/// @param rule the invariant's name
/// @param nanos virtual time
/// @param message what happened
public record Violation(String rule, long nanos, String message) {

  @Override
  public String toString() {
    return "%s at %.3f s: %s".formatted(rule, nanos / 1e9, message);
  }
}
