package io.trefoil.transport.message;

import io.vertx.core.Context;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The IP addresses of hosts. Names are resolved off the event loop, and again every few seconds
/// while they are in use, because a name can move to another machine.
public final class AddressCache {

  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Context context;
  private final Map<String, Entry> entries = new HashMap<>();

  private static final class Entry {
    private Optional<InetAddress> address = Optional.empty();
    private long resolvedAt;
    private boolean resolving;
    private boolean used;
  }

  /// A cache for one event loop.
  public AddressCache(Context context) {
    this.context = context;
  }

  /// The address of a host; empty while a name is not resolved yet. The answer may be a few seconds
  /// old.
  public Optional<InetAddress> of(String host) {
    Entry entry = entries.get(host);
    if (entry == null) {
      entry = new Entry();
      entries.put(host, entry);
      entry.address = literal(host);
      if (entry.address.isPresent()) {
        entry.resolving = true;
      } else {
        resolve(host, entry);
      }
    } else if (!entry.resolving && System.nanoTime() - entry.resolvedAt > FRESH_NANOS) {
      resolve(host, entry);
    }
    entry.used = true;
    return entry.address;
  }

  /// Forgets the hosts that were not used since the last call.
  public void sweep() {
    entries.values().removeIf(entry -> !entry.used);
    entries.values().forEach(entry -> entry.used = false);
  }

  private static Optional<InetAddress> literal(String host) {
    try {
      return Optional.of(InetAddress.ofLiteral(host));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private void resolve(String host, Entry entry) {
    entry.resolving = true;
    entry.resolvedAt = System.nanoTime();
    context
        .executeBlocking(() -> InetAddress.getByName(host), false)
        .onComplete(
            found -> {
              entry.resolving = false;
              if (found.succeeded()) {
                entry.address = Optional.of(found.result());
              }
            });
  }
}
