package io.trefoil.core.membership.protocol;

import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.Address;

/// The data that a member publishes about itself, besides its state.
///
/// @param name the operator's stable name for the node
/// @param address where its peers reach it
/// @param zone its failure domain; empty if it has none
/// @param weight its share of the ring relative to others, above 0
/// @param http `host:port` where clients reach it; empty if it serves no clients
/// @param wireVersion the newest cluster version that it understands and its settings allow
/// @param epoch its map epoch when it published the data; 0 without a map; never decreases
/// @param diskUse how much of its disk is in use, in per cent; at 100 it takes no new values
/// @param founding a part of the id that its cluster got when it was founded; 0 without a map
/// @param responsiveness whether other nodes should deprioritize it
public record NodeMetadata(
    String name,
    Address address,
    String zone,
    int weight,
    String http,
    int wireVersion,
    long epoch,
    int diskUse,
    int founding,
    Responsiveness responsiveness) {

  /// Metadata of a node without a map.
  public NodeMetadata(
      String name, Address address, String zone, int weight, String http, int wireVersion) {
    this(name, address, zone, weight, http, wireVersion, 0, 0, 0, Responsiveness.USUAL);
  }

  /// The same with another epoch and disk use.
  public NodeMetadata with(long newEpoch, int newDiskUse) {
    return new NodeMetadata(
        name,
        address,
        zone,
        weight,
        http,
        wireVersion,
        newEpoch,
        newDiskUse,
        founding,
        responsiveness);
  }

  /// The same with another responsiveness.
  public NodeMetadata with(Responsiveness other) {
    return new NodeMetadata(
        name, address, zone, weight, http, wireVersion, epoch, diskUse, founding, other);
  }

  /// The same in the cluster with this id.
  public NodeMetadata in(long clusterId) {
    int part = (int) (clusterId >>> Integer.SIZE) | 1;
    return new NodeMetadata(
        name, address, zone, weight, http, wireVersion, epoch, diskUse, part, responsiveness);
  }

  /// The data that a process never changes.
  public NodeMetadata fixed() {
    return new NodeMetadata(name, address, zone, weight, http, wireVersion);
  }

  /// Whether both nodes have maps, of clusters that were founded separately.
  public boolean isOfOtherCluster(NodeMetadata other) {
    return founding != 0 && other.founding != 0 && founding != other.founding;
  }

  /// Whether the node takes no new values, because its disk is full.
  public boolean isFull() {
    return diskUse >= Notice.DiskMeasured.FULL;
  }

  /// Whether both agree in all that decides which work the node gets.
  public boolean asksForSameWork(NodeMetadata other) {
    return isFull() == other.isFull()
        && responsiveness.isStarting() == other.responsiveness.isStarting()
        && responsiveness.isFar() == other.responsiveness.isFar();
  }
}
