package io.trefoil.processes.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.client.Change;
import io.trefoil.client.ListedKey;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilException;
import io.trefoil.client.Watch;
import io.trefoil.client.WatchListener;
import io.trefoil.client.http.Transport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A client that keeps a copy of the store by watching it, at one node after another.
public final class WatchingClient implements AutoCloseable, WatchListener {

  private final Trefoil client;

  @GuardedBy("copy")
  private final Map<String, String> copy = new TreeMap<>();

  @GuardedBy("copy")
  private int beginnings;

  /// Begins to watch.
  ///
  /// @param endpoints of the nodes, with commas between them
  public WatchingClient(String endpoints) {
    client = Trefoil.builder().endpoints(endpoints).timeout(Duration.ofSeconds(10)).build();
    client.watchPrefix("", this, Watch.Option.KEYS_ONLY, Watch.Option.NO_WAIT);
  }

  @Override
  public void onChange(Change change) {
    change(change.key(), change.kind() == Change.Kind.PUT ? change.version() : null);
  }

  /// Lists the keys. What changes meanwhile is told afterwards.
  @Override
  public void onBegin() {
    Optional<Map<String, String>> keys = Optional.empty();
    while (keys.isEmpty() && !client.unwrap(Transport.class).isClosed()) {
      keys = list();
    }
    synchronized (copy) {
      beginnings++;
      copy.clear();
      keys.ifPresent(copy::putAll);
    }
  }

  private void change(String key, String version) {
    synchronized (copy) {
      if (version == null) {
        copy.remove(key);
      } else {
        copy.put(key, version);
      }
    }
  }

  /// How often it had to list the keys.
  public int beginnings() {
    synchronized (copy) {
      return beginnings;
    }
  }

  /// Whether the copy has the same keys and versions as the store.
  public boolean isEqualToTheStore() {
    Optional<Map<String, String>> store = list();
    synchronized (copy) {
      return store.filter(copy::equals).isPresent();
    }
  }

  private Optional<Map<String, String>> list() {
    try {
      return Optional.of(
          client.list("").collect(Collectors.toMap(ListedKey::key, ListedKey::version)));
    } catch (TrefoilException _) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
