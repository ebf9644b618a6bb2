/// Stabilization, the anti-entropy protocol that gives all voters of a partition complete and equal
/// replicas (docs/internals/stabilization.md). Start reading at
/// [io.trefoil.core.stabilization.Stabilizer].
package io.trefoil.core.stabilization;
