package io.trefoil.runtime.view;

import java.util.List;
import java.util.Optional;

/// Keys that wait for members that are away, and the operator's choice, as one node sees it.
///
/// @param share the part of the partitions, and so of the keys, that waits; above 0, at most 1
/// @param secondsLeft about how long until they go on without these members; empty if they never do
/// @param emptied the names of those members under which a node runs without their data
/// @param commands what ends the wait now, if they are stopped for good and no other node reaches
///   them; none if only the members' return does
/// @param message what waits and for how long, and what can be lost
public record Outage(
    double share,
    Optional<Long> secondsLeft,
    List<String> emptied,
    List<String> commands,
    String message) {}
