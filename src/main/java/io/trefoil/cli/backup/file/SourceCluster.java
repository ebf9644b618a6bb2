package io.trefoil.cli.backup.file;

/// The identity of a cluster, with which a backup names its source.
///
/// @param cluster its name
/// @param clusterId its id, drawn when it was founded: 16 hexadecimal digits
/// @param partitions the number of its partitions
/// @param replaces the id of the cluster that it was restored in place of; empty text for none
public record SourceCluster(String cluster, String clusterId, int partitions, String replaces) {}
