/// The Redis protocol: what a client has set up, and how its commands become operations. Begin with
/// [Session].
package io.trefoil.resp;
