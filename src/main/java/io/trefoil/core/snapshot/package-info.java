/// Snapshots: all keys as they were at one instant (docs/internals/protocols/snapshots.md).
package io.trefoil.core.snapshot;
