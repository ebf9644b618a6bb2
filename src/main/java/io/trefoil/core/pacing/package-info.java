/// Shares a node's time between its clients and its background work.
package io.trefoil.core.pacing;
