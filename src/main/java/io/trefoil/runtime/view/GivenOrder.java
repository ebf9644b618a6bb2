package io.trefoil.runtime.view;

import java.util.Optional;

/// An operator's order, for the timeline.
///
/// @param order its name in the API, such as `decommission`
/// @param member the name of the member that it is about
/// @param wish what it asks for; follows "The order to"
/// @param by the name of the client, or its address
public record GivenOrder(String order, Optional<String> member, String wish, String by) {}
