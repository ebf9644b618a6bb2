package io.trefoil.runtime.settings;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Address;
import io.trefoil.core.node.NodeSettings;
import io.trefoil.runtime.settings.TrefoilSettings.Engine;
import io.trefoil.storage.StoreSettings;
import io.trefoil.storage.SyncPolicy;
import io.trefoil.wire.packet.ClusterKeys;
import io.trefoil.wire.packet.PeerCipher;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The settings of one node, checked and converted.
///
/// @param node the settings of the node itself; without seeds if none were set, and with port 0 if
///   any port will do
/// @param fixed what was set about the founding of the cluster
/// @param listen the address that the sockets are bound to; port 0 for any that is free
/// @param discovery a load balancer in front of the health ports of all nodes, if there is one
/// @param keys the keys that encrypt packets
/// @param cipher what the node encrypts with
/// @param dataDir the folder of the node's state
/// @param engine the kind of store
/// @param reserveBytes how much of the disk must stay free
/// @param sync when writes are synced to disk
/// @param acceptsOldDisks whether nodes may vote whose disk is an earlier copy
/// @param operationsLog whether each operation is logged
/// @param memory how the memory is shared out
public record NodeConfiguration(
    NodeSettings node,
    FixedSettings fixed,
    Address listen,
    Optional<Address> discovery,
    LiveSetting<ClusterKeys> keys,
    PeerCipher cipher,
    Path dataDir,
    Engine engine,
    long reserveBytes,
    SyncPolicy sync,
    boolean acceptsOldDisks,
    boolean operationsLog,
    MemoryPlan memory) {

  /// The rules of the protocols that are in force.
  public Set<Rule> rules() {
    return acceptsOldDisks ? EnumSet.complementOf(EnumSet.of(Rule.REFUSE_OLD_DISKS)) : Rule.ALL;
  }

  /// The settings of a store on disk.
  public StoreSettings store() {
    return new StoreSettings(
        dataDir,
        node.cluster(),
        reserveBytes,
        memory.store() - memory.rowCache(),
        memory.rowCache());
  }

  /// The node's settings once its sockets are bound.
  ///
  /// @param bound the address at which peers reach the node
  public NodeSettings nodeAt(Address bound) {
    List<Address> seeds = node.seeds().isEmpty() ? List.of(bound) : node.seeds();
    return new NodeSettings(
        node.cluster(),
        node.name(),
        node.zone(),
        node.machine(),
        node.weight(),
        bound,
        node.http(),
        seeds,
        node.growth(),
        node.partitions(),
        node.replication(),
        node.virtualNodes(),
        node.maxVersion(),
        node.awaitsRestore(),
        node.admission(),
        node.idempotency(),
        node.memory(),
        node.membership(),
        node.policy(),
        node.copyPolicy(),
        node.slowStart(),
        Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime()));
  }
}
