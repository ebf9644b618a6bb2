package io.trefoil.transport;

import static io.vertx.core.spi.transport.Transport.IO_EVENT_LOOP_GROUP;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Envelope;
import io.trefoil.transport.message.PacketListener;
import io.trefoil.transport.message.TransportSettings;
import io.trefoil.transport.message.TransportStats;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.impl.ContextInternal;
import io.vertx.core.impl.VertxInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/// A [Transport] on an event loop of its own. That loop reads and writes the sockets, encrypts and
/// encodes, so that the node's loop only runs the protocols (decision 0050).
///
/// The messages of one turn change loops together, and keep their order. If the node is behind,
/// this loop waits for it. Packets then wait in the sockets, as they do if there is one loop. The
/// node never waits for this loop.
final class TransportLoop implements PeerNetwork {

  private static final Logger LOG = Logger.getLogger(TransportLoop.class);

  /// How many bytes of packets may wait for the node. A larger packet waits alone.
  static final int WAITING_BYTES = 256 << 10;

  /// What a waiting message takes beside its bytes in the packet.
  private static final int MESSAGE_BYTES = 100;

  /// Netty's share of a loop's time for sockets, in per cent; the same as in Vert.x.
  private static final int IO_RATIO = 50;

  private final ContextInternal node;
  private final ContextInternal own;
  private final Transport transport;

  private final Arrivals arrivals = new Arrivals();

  // These are used on the node's loop.
  private List<Runnable> sent = new ArrayList<>();
  private PacketListener target;
  private boolean isClosed;

  private TransportLoop(ContextInternal node, ContextInternal own, Transport transport) {
    this.node = node;
    this.own = own;
    this.transport = transport;
  }

  /// Starts the loop, and binds the sockets on it. The future ends on the node's loop.
  static Future<TransportLoop> open(Context context, TransportSettings settings) {
    ContextInternal node = (ContextInternal) context;
    VertxInternal vertx = node.owner();
    ContextInternal own = vertx.createEventLoopContext(newLoop(vertx), null, node.classLoader());
    Promise<TransportLoop> opened = node.promise();
    Transport.open(own, settings)
        .map(transport -> new TransportLoop(node, own, transport))
        .onComplete(opened);
    return opened.future();
  }

  /// The loop ends with those of Vert.x, not before: Vert.x closes its name resolver on each loop
  /// that has used it, and would wait for ever.
  private static EventLoop newLoop(VertxInternal vertx) {
    var threads = new DefaultThreadFactory("trefoil-peers", true);
    EventLoopGroup group =
        vertx.transport().eventLoopGroup(IO_EVENT_LOOP_GROUP, 1, threads, IO_RATIO);
    vertx
        .getEventLoopGroup()
        .terminationFuture()
        .addListener(_ -> group.shutdownGracefully(0, 1, TimeUnit.SECONDS));
    return group.next();
  }

  @Override
  public Address address() {
    return transport.address();
  }

  @Override
  public void start(PacketListener packetListener) {
    target = packetListener;
    atEndOfTurn(() -> transport.start(arrivals));
  }

  @Override
  public void send(Peer to, Envelope envelope) {
    atEndOfTurn(() -> transport.send(to, envelope));
  }

  @Override
  public void afterReading(Runnable task) {
    atEndOfTurn(() -> arrivals.add(task));
  }

  @Override
  public TransportStats stats() {
    return transport.stats();
  }

  @Override
  public Future<Void> close() {
    if (isClosed) {
      return Future.succeededFuture();
    }
    Promise<Void> closed = node.promise();
    atEndOfTurn(() -> transport.close().onComplete(closed));
    isClosed = true;
    return closed.future();
  }

  /// Runs a task on the loop of the sockets, when the node's turn has ended.
  private void atEndOfTurn(Runnable task) {
    if (isClosed) {
      return;
    }
    sent.add(task);
    if (sent.size() == 1) {
      node.runOnContext(_ -> handOverSent());
    }
  }

  private void handOverSent() {
    List<Runnable> tasks = sent;
    sent = new ArrayList<>();
    own.runOnContext(_ -> runAll(tasks));
  }

  /// An exception ends the node, as it would on the node's own loop. The other tasks still run: one
  /// of them may close the sockets.
  private void runAll(List<Runnable> tasks) {
    for (Runnable task : tasks) {
      try {
        task.run();
      } catch (RuntimeException | Error thrown) {
        LOG.error("The node failed while it exchanged messages", thrown);
        arrivals.failed("The node failed: " + thrown);
      }
    }
  }

  /// Collects what arrives for the node. Used on the loop of the sockets.
  private final class Arrivals implements PacketListener {

    private final Semaphore room = new Semaphore(WAITING_BYTES);
    private List<Runnable> arrived = new ArrayList<>();
    private long bytes;

    @Override
    public void packetRead(int packetBytes) {
      bytes += packetBytes;
    }

    @Override
    public void messageReceived(Peer from, Envelope envelope) {
      add(() -> target.messageReceived(from, envelope));
    }

    @Override
    public void packetRejected(String reason) {
      add(() -> target.packetRejected(reason));
    }

    /// Can be called on both loops.
    @Override
    public void failed(String reason) {
      node.runOnContext(_ -> target.failed(reason));
    }

    /// A turn may read much. So it hands over as soon as it has half of what may wait.
    void add(Runnable task) {
      arrived.add(task);
      bytes += MESSAGE_BYTES;
      if (bytes >= WAITING_BYTES / 2) {
        handOver();
      } else if (arrived.size() == 1) {
        own.runOnContext(_ -> handOver());
      }
    }

    private void handOver() {
      if (arrived.isEmpty()) {
        return;
      }
      List<Runnable> tasks = arrived;
      int taken = (int) Math.min(bytes, WAITING_BYTES);
      arrived = new ArrayList<>();
      bytes = 0;
      room.acquireUninterruptibly(taken);
      node.runOnContext(
          _ -> {
            room.release(taken);
            runAll(tasks);
          });
    }
  }
}
