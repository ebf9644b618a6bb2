/// Brings the replicas of each partition on all its voters to the same content, as described in
/// docs/internals/protocols/stabilization.md. The state machine is
/// [io.trefoil.core.stabilization.Stabilizer].
package io.trefoil.core.stabilization;
