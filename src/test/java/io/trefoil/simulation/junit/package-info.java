/// Support for tests that run on a simulated cluster. [io.trefoil.simulation.junit.SimulatedTest]
/// is the entry.
package io.trefoil.simulation.junit;
