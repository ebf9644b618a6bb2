/// Stores the pages of a restore in a closed cluster, without rounds of Paxos.
package io.trefoil.core.register.ingest;
