package io.trefoil.runtime;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.channel.EventLoop;
import io.opentelemetry.context.Context;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.vertx.core.Handler;
import io.vertx.core.eventbus.MessageProducer;
import io.vertx.core.impl.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Takes the operations of one event loop's clients to the node, and their outcomes back.
/// Thread-safe.
///
/// Waking a thread costs as much as a small operation. So the operations of one iteration of the
/// loop share a message of the event bus, and the outcomes of one iteration of the node share a
/// task. They do not return as replies, each of which would register an address and a timer in
/// tables that all threads share.
final class OperationSender {

  private final EventLoop loop;
  private final MessageProducer<List<OperationCall>> node;
  private final Queue<Open> answered = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isDeliveryDue = new AtomicBoolean();

  @GuardedBy("this")
  private List<OperationCall> unsent = new ArrayList<>();

  /// The group of the unsent operations.
  @GuardedBy("this")
  private Group group = new Group();

  /// The operations of one message, with one timer in case the node's loop is stuck. Once they are
  /// sent, only the clients' loop uses it.
  private final class Group {
    final List<Open> operations = new ArrayList<>();
    int ended;
    Future<?> timer;

    /// Ends the operations that are overdue, and sets the timer for the next.
    void watch() {
      long now = System.nanoTime();
      long nanos = Long.MAX_VALUE;
      for (Open each : operations) {
        if (each.dueNanos - now <= 0) {
          each.end(NodeFacade.FORGOTTEN);
        } else if (each.client != null) {
          nanos = Math.min(nanos, each.dueNanos - now);
        }
      }
      if (ended < operations.size()) {
        timer = loop.schedule(this::watch, nanos, TimeUnit.NANOSECONDS);
      }
    }
  }

  /// An operation on its way. It takes its outcome on any thread.
  private final class Open implements Consumer<Outcome> {
    final Group group;
    final long dueNanos;

    // Null once it has ended, because the group must not keep what the client refers to.
    ContextInternal context;
    Handler<Outcome> client;
    Outcome outcome;

    Open(Group group, long dueNanos, ContextInternal context, Handler<Outcome> client) {
      this.group = group;
      this.dueNanos = dueNanos;
      this.context = context;
      this.client = client;
    }

    @Override
    public void accept(Outcome result) {
      outcome = result;
      answered.add(this);
      if (!isDeliveryDue.get() && !isDeliveryDue.getAndSet(true)) {
        ContextInternal here = ContextInternal.current();
        (here == null ? loop : here.nettyEventLoop())
            .execute(() -> loop.execute(OperationSender.this::deliver));
      }
    }

    void end(Outcome result) {
      Handler<Outcome> waiting = client;
      if (waiting != null) {
        ContextInternal own = context;
        client = null;
        context = null;
        if (++group.ended == group.operations.size() && group.timer != null) {
          group.timer.cancel(false);
        }
        own.emit(result, waiting);
      }
    }
  }

  OperationSender(EventLoop loop, MessageProducer<List<OperationCall>> node) {
    this.loop = loop;
    this.node = node;
  }

  /// Sends an operation at the end of this iteration of the loop.
  ///
  /// @param millis after this time, its outcome is unknown
  /// @param context where `client` is called, once
  synchronized void send(
      Request request,
      Source source,
      Context parent,
      long millis,
      ContextInternal context,
      Handler<Outcome> client) {
    var open = new Open(group, System.nanoTime() + millis * 1_000_000, context, client);
    group.operations.add(open);
    unsent.add(new OperationCall(request, source, parent, open));
    if (unsent.size() == 1) {
      loop.execute(this::flush);
    }
  }

  /// Sends the operations that wait for the end of the iteration.
  synchronized void flush() {
    if (!unsent.isEmpty()) {
      Group sent = group;
      loop.execute(sent::watch);
      List<OperationCall> calls = unsent;
      unsent = new ArrayList<>();
      group = new Group();
      node.write(calls)
          .onFailure(_ -> sent.operations.forEach(each -> each.accept(NodeFacade.NOT_RUNNING)));
    }
  }

  private void deliver() {
    isDeliveryDue.set(false);
    for (Open next = answered.poll(); next != null; next = answered.poll()) {
      Outcome outcome = next.outcome;
      next.outcome = null;
      next.end(outcome);
    }
  }
}
