/// Metrics, logs and traces of one node. What follows the node is a [NodeListener]: it sees every
/// event and must not change what the node does.
///
/// Spans are made from the core's events, so `core` does not know OpenTelemetry. They show the
/// coordinator's view of each replica. Packets carry no trace context, which would enlarge every
/// message to show what the coordinator sees anyway.
package io.trefoil.runtime.observe;
