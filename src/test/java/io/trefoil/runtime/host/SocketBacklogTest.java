package io.trefoil.runtime.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.WaitLimit;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.impl.ContextInternal;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.net.NetServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SocketBacklogTest {

  /// Several polls' worth, and fewer than the smallest usual queue of a listener holds.
  private static final int CLIENTS = 120;

  private final VertxInternal vertx =
      (VertxInternal) Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
  private final List<Socket> clients = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    for (Socket client : clients) {
      client.close();
    }
    vertx.close();
  }

  @Test
  void connectionsThatWaitedAreAcceptedAndRead() throws Exception {
    var read = new AtomicInteger();
    NetServer server =
        vertx.createNetServer().connectHandler(each -> each.handler(_ -> read.incrementAndGet()));
    int port = await(server.listen(0, "127.0.0.1")).actualPort();
    ContextInternal acceptor =
        vertx.createEventLoopContext(vertx.getAcceptorEventLoopGroup().next(), null, null);
    var frozen = new CompletableFuture<Void>();
    var thaw = new CompletableFuture<Void>();
    var readAtEnd = new CompletableFuture<Integer>();
    acceptor.runOnContext(
        _ -> {
          frozen.complete(null);
          thaw.join();
          SocketBacklog.read(acceptor).onSuccess(_ -> readAtEnd.complete(read.get()));
        });

    frozen.join();
    try {
      while (clients.size() < CLIENTS) {
        clients.add(new Socket(InetAddress.getLoopbackAddress(), port));
        clients.getLast().getOutputStream().write(1);
      }
    } finally {
      thaw.complete(null);
    }

    assertEquals(CLIENTS, await(Future.fromCompletionStage(readAtEnd)));
  }

  private static <T> T await(Future<T> result) throws Exception {
    return result
        .toCompletionStage()
        .toCompletableFuture()
        .get(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
  }
}
