package io.trefoil.runtime.view;

import java.util.Optional;

/// An admin command, for the timeline.
///
/// @param name its name in the API, such as `decommission`
/// @param member the name of the member that it is about
/// @param wish what it asks for; follows "The command to"
/// @param by the name of the client, or its address
public record AdminCommand(String name, Optional<String> member, String wish, String by) {}
