package io.trefoil.runtime.view;

import java.util.List;
import java.util.Optional;

/// Keys that wait for members that are away, and the operator's choice, as one node sees it.
///
/// @param share the part of the partitions, and so of the keys, that waits; above 0, at most 1
/// @param secondsLeft about how long until they go on without these members; empty if they never do
/// @param commands what ends the wait now; none if only the members' return does
/// @param message all of this, with the members' names and the risk of the commands
public record Outage(
    double share, Optional<Long> secondsLeft, List<String> commands, String message) {}
