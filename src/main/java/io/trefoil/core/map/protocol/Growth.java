package io.trefoil.core.map.protocol;

/// Whether a node lets a cluster of one member get a second one.
///
/// A sole seed that starts with an empty disk has nobody to ask, and founds a new cluster. If the
/// old cluster had further members, clients would see an empty store although the data still
/// exists. So a cluster grows only when its seed's next start would wait for another seed.
public enum Growth {
  /// The node has several seeds.
  FREE,
  /// The node has one seed. As the only member, it admits no other node.
  ADMITS_NO_SECOND_NODE,
  /// The node has one seed, and gets its settings from a template, as the pods of a StatefulSet do.
  /// Kubernetes gives the first pod the new template only when the added pods are ready. So the
  /// added node judges, by its own seeds: it joins no cluster of one member.
  JOINS_NO_SINGLE_NODE;

  /// @param seeds the number of configured seeds
  /// @param hasDiscovery whether the node finds its seeds through a service, as the chart's pods do
  public static Growth of(int seeds, boolean hasDiscovery) {
    if (seeds > 1) {
      return FREE;
    }
    return hasDiscovery ? JOINS_NO_SINGLE_NODE : ADMITS_NO_SECOND_NODE;
  }
}
