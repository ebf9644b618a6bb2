/// What brings registers back into order after failures: unfinished writes, orphaned tombstones,
/// whole replicas. Every repair is an ordinary operation of the coordinator.
package io.trefoil.core.register.repair;
