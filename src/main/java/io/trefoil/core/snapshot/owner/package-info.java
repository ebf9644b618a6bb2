/// Takes a snapshot, and remembers which nodes hold its parts.
package io.trefoil.core.snapshot.owner;
