/// The council and how other members talk to it: replica reports, leases, admin commands. Begin
/// with [Council].
package io.trefoil.core.map.council;
