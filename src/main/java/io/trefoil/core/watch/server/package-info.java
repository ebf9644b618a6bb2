/// The side of a watch that runs on every voter. It keeps the latest changes of this node's
/// registers, and sends them to the nodes that follow them. The log is in memory, so each run of a
/// node starts a new one.
package io.trefoil.core.watch.server;
