package io.trefoil.simulation.lab;

import java.time.Duration;

/// The settings of one measurement of membership.
///
/// @param seed the source of all random numbers
/// @param nodes at least 3
/// @param loss share of all packets that is lost during the whole run, 0 to below 1
/// @param crashes the number of nodes that crash, one after another
/// @param rest how long traffic and false deaths are measured without other faults
/// @param joined whether the nodes know each other from the start: they begin with a full view
///   instead of joining, and a split cuts off ten of them instead of half. Joining and a split into
///   halves change every entry of every view, which takes too long to simulate for thousands of
///   nodes
record MembershipPlan(
    long seed, int nodes, double loss, int crashes, Duration rest, boolean joined) {}
