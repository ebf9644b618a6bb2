package io.trefoil.transport;

import static org.awaitility.Awaitility.await;

import io.trefoil.WaitLimit;
import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.memory.MemoryUse;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.transport.message.PacketListener;
import io.trefoil.transport.message.TransportCounters;
import io.trefoil.transport.message.TransportSettings;
import io.trefoil.wire.packet.ClusterKeys;
import io.trefoil.wire.packet.PeerCipher;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/// A transport on loopback that records the messages it receives.
final class TestPeer implements PacketListener {

  static final long CLUSTER = 77;

  record Heard(Peer from, Envelope envelope) {}

  final List<Heard> received = Collections.synchronizedList(new ArrayList<>());
  final List<String> rejected = Collections.synchronizedList(new ArrayList<>());
  final Context context;
  final Transport transport;
  final NodeId id;
  private final long cluster;

  /// Runs on the event loop after each message.
  volatile Runnable onMessage = () -> {};

  private TestPeer(Context context, Transport transport, NodeId id, long cluster) {
    this.context = context;
    this.transport = transport;
    this.id = id;
    this.cluster = cluster;
    Promise<Void> started = Promise.promise();
    context.runOnContext(
        _ -> {
          transport.start(this);
          started.complete();
        });
    join(started.future());
  }

  static TestPeer open(Vertx vertx, long id) {
    return open(vertx, id, 0, CLUSTER);
  }

  static TestPeer open(Vertx vertx, long id, int port, long cluster) {
    return open(vertx, id, port, cluster, ClusterKeys.NONE);
  }

  static TestPeer open(Vertx vertx, long id, int port, long cluster, ClusterKeys keys) {
    return open(vertx, id, port, cluster, keys, 64 << 20);
  }

  static TestPeer open(
      Vertx vertx, long id, int port, long cluster, ClusterKeys keys, long memoryBytes) {
    return open(vertx, settings(id, port, cluster, keys, memoryBytes));
  }

  private static TransportSettings settings(
      long id, int port, long cluster, ClusterKeys keys, long memoryBytes) {
    return new TransportSettings(
        new Address("127.0.0.1", port),
        new Address("127.0.0.1", 0),
        cluster,
        new NodeId(id),
        1,
        () -> keys,
        PeerCipher.AES_256_GCM,
        TestPools.with(MemoryUse.INCOMING_PACKETS, memoryBytes),
        4_096);
  }

  /// A peer on all interfaces that tells others an IPv6 address, as a pod without IPv4 does.
  static TestPeer openIpv6(Vertx vertx, long id) {
    Address listen = new Address("0.0.0.0", 0);
    Address advertise = new Address("::1", 0);
    return open(
        vertx,
        new TransportSettings(
            listen,
            advertise,
            CLUSTER,
            new NodeId(id),
            1,
            () -> ClusterKeys.NONE,
            PeerCipher.AES_256_GCM,
            TestPools.large(),
            4_096));
  }

  private static TestPeer open(Vertx vertx, TransportSettings settings) {
    Context context = vertx.getOrCreateContext();
    Transport transport = join(Transport.open(context, settings));
    return new TestPeer(context, transport, settings.self(), settings.cluster());
  }

  static <T> T join(Future<T> future) {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  @Override
  public void messageReceived(Peer from, Envelope envelope) {
    received.add(new Heard(from, envelope));
    onMessage.run();
  }

  @Override
  public void packetRejected(String reason) {
    rejected.add(reason);
  }

  Peer peer() {
    return new Peer(id, transport.address());
  }

  Envelope envelope(NodeId to, Message message) {
    return new Envelope(cluster, id, 1, to, 5, new HybridTimestamp(9), ClockReading.NONE, message);
  }

  /// Sends all of these in one iteration of the event loop.
  void send(Peer to, List<Message> messages) {
    context.runOnContext(
        _ -> {
          for (Message message : messages) {
            transport.send(to, envelope(to.id(), message));
          }
        });
  }

  List<Message> messages() {
    return List.copyOf(received).stream().map(each -> each.envelope().message()).toList();
  }

  TransportCounters.Traffic traffic(
      TransportCounters.Direction direction, TransportCounters.SocketKind socketKind) {
    return transport.stats().traffic(direction, socketKind);
  }

  long dropped(String reason) {
    return transport.stats().droppedFor(reason);
  }

  long rejectedCount(String reason) {
    return Collections.frequency(List.copyOf(rejected), reason);
  }

  void close() {
    Promise<Void> closed = Promise.promise();
    context.runOnContext(_ -> transport.close().onComplete(closed));
    join(closed.future());
  }

  static void eventually(Callable<Boolean> holds) {
    await().atMost(WaitLimit.MAX_WAIT).pollInterval(Duration.ofMillis(5)).until(holds);
  }
}
