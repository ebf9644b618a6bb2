package io.trefoil.client;

import io.trefoil.client.StandIn.Reply;
import io.trefoil.client.http.HttpCall;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;

/** The servers and clients of a test, which are closed after it. */
public abstract class StandIns {
  protected static final String DEAD = "127.0.0.1:1";
  protected static final Reply NO_QUORUM = Reply.problem(503, "quorum-unavailable", "none");

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private volatile Duration wallClockAhead = Duration.ZERO;

  protected StandIn node(Reply... replies) {
    try {
      StandIn node = new StandIn(replies);
      opened.push(node);
      return node;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** With a deadline of its own no request is overdue, so a stall of the machine adds none. */
  protected TrefoilBuilder builder(Object... nodes) {
    return StandIn.client(nodes)
        .header(HttpCall.DEADLINE, "60s")
        .wallClock(() -> Instant.now().plus(wallClockAhead));
  }

  /** What clients see of a suspended machine: only their wall clock has gone on. */
  protected void suspend(Duration time) {
    wallClockAhead = time;
  }

  /** A reply that is on its way while the client's machine is suspended. */
  protected Reply after(Duration suspension, Reply reply) {
    return exchange -> {
      suspend(suspension);
      reply.to(exchange);
    };
  }

  protected Trefoil open(TrefoilBuilder builder) {
    Trefoil store = builder.build();
    opened.push(store);
    return store;
  }

  protected Trefoil client(Object... nodes) {
    return open(builder(nodes));
  }

  /** A client that asks each node once. */
  protected Trefoil withoutRetries(Object... nodes) {
    return open(builder(nodes).retryTimeout(Duration.ZERO));
  }

  @AfterEach
  protected void closeAll() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  protected static Response send(Trefoil store, HttpCall call) {
    return store.send(call);
  }
}
