/// The interface between the protocols and their host: a [Machine] takes an [Input] and the time,
/// and emits [Effect]s. All types here are plain data: `core.node` composes the machines, and a
/// host carries out their effects.
package io.trefoil.core.machine;
