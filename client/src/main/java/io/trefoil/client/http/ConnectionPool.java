package io.trefoil.client.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The idle connections of a client. Thread-safe. */
final class ConnectionPool {
  /** After this time, a firewall or the node may have forgotten a connection. */
  private static final long MAX_IDLE_NANOS = Duration.ofSeconds(30).toNanos();

  private final int capacity;

  /** The most recently used one comes first. */
  @GuardedBy("this")
  private final Deque<Connection> idle = new ArrayDeque<>();

  @GuardedBy("this")
  private boolean isClosed;

  ConnectionPool(int capacity) {
    this.capacity = capacity;
  }

  /** Takes the connection that was last used for the present address of a node. */
  synchronized @Nullable Connection take(Node node) {
    trim();
    for (Iterator<Connection> all = idle.iterator(); all.hasNext(); ) {
      Connection each = all.next();
      if (each.node == node && each.address.equals(node.address)) {
        all.remove();
        return each;
      }
    }
    // The caller opens another one. Those of other nodes must not add up beside it.
    if (2 * idle.size() > capacity) {
      idle.removeLast().close();
    }
    return null;
  }

  synchronized void giveBack(Connection connection) {
    connection.idleSince = System.nanoTime();
    idle.addFirst(connection);
    trim();
  }

  /** Closes the idle connections. */
  synchronized void clear() {
    idle.forEach(Connection::close);
    idle.clear();
  }

  synchronized void close() {
    isClosed = true;
    trim();
  }

  @GuardedBy("this")
  private void trim() {
    while (!idle.isEmpty()
        && (isClosed
            || idle.size() > capacity
            || System.nanoTime() - idle.getLast().idleSince > MAX_IDLE_NANOS)) {
      idle.removeLast().close();
    }
  }
}
