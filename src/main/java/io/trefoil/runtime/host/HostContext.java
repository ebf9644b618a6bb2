package io.trefoil.runtime.host;

import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Envelope;
import io.trefoil.runtime.observe.NodeListener;
import io.trefoil.storage.Store;
import io.trefoil.storage.SyncPolicy;
import io.vertx.core.Context;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// What a hosted node is connected to.
///
/// @param context the event loop
/// @param store takes the writes; closed together with the host
/// @param sync when writes are synced to disk
/// @param network sends a message to a peer
/// @param listener observes what the node does
/// @param onFailure takes a message with the reason when the node has failed and must not continue
record HostContext(
    Context context,
    Store store,
    SyncPolicy sync,
    BiConsumer<Peer, Envelope> network,
    NodeListener listener,
    Consumer<String> onFailure) {}
