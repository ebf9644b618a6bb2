package io.trefoil.runtime.view;

import java.util.Optional;

/// Something that is under way, as one node has followed it.
///
/// @param kind `join`, `copying`, `decommission`, `eviction` or `recovery`
/// @param member the name of the member that it is about
/// @param done how much of `total` is done
/// @param unit `partitions` or `seconds`
/// @param secondsLeft an estimate; empty while there is none
/// @param obstacle why a join does not advance; empty while it does, and for other kinds
public record Activity(
    String kind,
    String message,
    Optional<String> member,
    long done,
    long total,
    String unit,
    Optional<Long> secondsLeft,
    Optional<String> obstacle) {

  /// The kind of a member's join.
  public static final String JOIN = "join";
}
