/// The source's side of stabilization: answers other voters' requests for checksums and registers.
package io.trefoil.core.stabilization.server;
