/// Requests to all nodes, delivered in order and at most once.
package io.trefoil.core.broadcast;
