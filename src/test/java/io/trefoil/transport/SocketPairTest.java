package io.trefoil.transport;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.trefoil.Ports;
import io.trefoil.core.model.Address;
import io.trefoil.runtime.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The two sockets of a node.
class SocketPairTest {

  private static final long TASK_NANOS = 2_000_000;
  private static final int TASKS = 250;

  private final VertxInternal vertx = (VertxInternal) Vertx.vertx();

  @AfterEach
  void close() {
    TestCluster.wait(vertx.close());
  }

  /// A node that was started again in the same process found its port in use.
  @Test
  void thePortIsFreeAfterClosingAlsoIfTheEventLoopsAreBusy() {
    int port = Ports.free(1, 1);
    var context = vertx.getOrCreateContext();
    Promise<Future<SocketPair>> binding = Promise.promise();
    context.runOnContext(
        _ -> binding.complete(SocketPair.bind(vertx, new Address("127.0.0.1", port), _ -> {})));
    SocketPair sockets = TestCluster.wait(binding.future().compose(bound -> bound));
    keepBusy(context.nettyEventLoop(), TASKS);
    keepBusy(vertx.getAcceptorEventLoopGroup(), TASKS);

    TestCluster.wait(sockets.close());

    InetAddress loopback = InetAddress.getLoopbackAddress();
    assertDoesNotThrow(() -> new ServerSocket(port, 1, loopback).close());
    assertDoesNotThrow(() -> new DatagramSocket(port, loopback).close());
  }

  private static void keepBusy(Executor loop, int tasks) {
    if (tasks > 0) {
      loop.execute(
          () -> {
            LockSupport.parkNanos(TASK_NANOS);
            keepBusy(loop, tasks - 1);
          });
    }
  }
}
