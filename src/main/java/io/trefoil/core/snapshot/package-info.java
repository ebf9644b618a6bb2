/// Snapshots: all keys as they were at one instant (docs/internals/transactions.md#snapshots).
package io.trefoil.core.snapshot;
