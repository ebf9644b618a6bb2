/// The commands that show the cluster or give it admin commands. Begin with [ClusterCommand].
package io.trefoil.cli.cluster;
