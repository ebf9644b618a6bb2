/// The side that answers questions about this node's replicas. It keeps no state between the
/// questions of a session.
package io.trefoil.core.stabilization.server;
