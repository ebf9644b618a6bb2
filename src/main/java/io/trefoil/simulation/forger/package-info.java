/// False messages from somebody who is no member of the cluster. The cluster must ignore them,
/// whatever they claim.
package io.trefoil.simulation.forger;
