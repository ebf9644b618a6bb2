/// What people see of the whole cluster: statistics, load, the timeline, and what is under way
/// (docs/internals/architecture.md). All of it runs on the node's event loop, and decides nothing.
package io.trefoil.runtime.report;
