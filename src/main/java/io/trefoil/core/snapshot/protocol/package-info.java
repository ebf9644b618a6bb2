/// The messages, alarms and writes of snapshots.
package io.trefoil.core.snapshot.protocol;
