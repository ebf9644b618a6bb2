/// The asker's side of stabilization: compares a local replica with that of another voter, and
/// copies what is missing. This package also schedules that work, runs the scrub, and erases
/// surplus replicas. Start reading at [SyncClient].
package io.trefoil.core.stabilization.client;
