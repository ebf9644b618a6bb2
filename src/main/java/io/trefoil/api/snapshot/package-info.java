/// Snapshots of the cluster, from which backups are made: `/v1/snapshots`.
package io.trefoil.api.snapshot;
