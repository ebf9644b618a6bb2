/// Hashes of simulated runs, which show whether a change of the code altered the protocols'
/// behaviour. The command `trefoil lab traces` prints them.
package io.trefoil.simulation.lab;
