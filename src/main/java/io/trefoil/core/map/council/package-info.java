/// The council and how other members talk to it: replica reports, leases, operators' orders. Begin
/// with [Council].
package io.trefoil.core.map.council;
