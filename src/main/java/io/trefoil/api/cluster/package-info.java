/// The cluster over HTTP: its members, its ring, and admin commands. Begin with [ClusterResource].
package io.trefoil.api.cluster;
