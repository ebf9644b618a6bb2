package io.trefoil.client;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The writes of a {@link Lease}. Each is one transaction over all its keys, so they have the same
 * expiry, and appear and go together.
 */
final class LeaseClaim extends Claim {

  private final Map<String, Value> values;
  private final List<String> keys;

  /** The last versions that this holder knows to be its own. A renewal may have replaced them. */
  private volatile Map<String, String> versions = Map.of();

  LeaseClaim(Trefoil client, Map<String, Value> values, Duration ttl) {
    super(client, ttl);
    this.values = values;
    this.keys = List.copyOf(values.keySet());
  }

  @Override
  String title() {
    return "the lease of " + keys.get(0) + (keys.size() > 1 ? " and other keys" : "");
  }

  /** Writes the values, whatever the keys hold. */
  void take(Trefoil store) {
    enterCluster();
    WriteOptions expiring = WriteOptions.defaults().ttl(ttl);
    if (!writeAll(
        store, key -> Operation.put(key, marked(requireNonNull(values.get(key)))).with(expiring))) {
      throw new IllegalStateException("a write without a condition was refused");
    }
  }

  @Override
  boolean renew(Trefoil store) {
    while (!writeAll(
        store,
        key -> Operation.expire(key, ttl).with(ifVersion(requireNonNull(versions.get(key)))))) {
      Map<String, String> mine = readVersions(store);
      if (mine.size() < keys.size()) {
        return false;
      }
      versions = mine;
    }
    return true;
  }

  @Override
  void release(Trefoil store) {
    if (!hasMark()) {
      return;
    }
    while (true) {
      List<Operation<Written>> deletes = new ArrayList<>();
      readVersions(store)
          .forEach((key, version) -> deletes.add(Operation.delete(key).with(ifVersion(version))));
      try {
        store.transaction(deletes);
        return;
      } catch (RefusedException changed) {
        // The last renewal has arrived, or somebody else has written a key.
      }
    }
  }

  /** Runs an operation on each key, and returns false if the transaction is refused. */
  private boolean writeAll(Trefoil store, Function<String, Operation<Written>> operation) {
    return write(
            store,
            () -> {
              List<Outcome<Written>> outcomes =
                  store.transaction(keys.stream().map(operation).toList());
              Map<String, String> written = new LinkedHashMap<>();
              for (int i = 0; i < keys.size(); i++) {
                written.put(keys.get(i), outcomes.get(i).orThrow().version());
              }
              versions = written;
              return written;
            })
        .isPresent();
  }

  /** Reads the versions of the keys that are still this holder's. */
  private Map<String, String> readVersions(Trefoil store) {
    Map<String, String> mine = new LinkedHashMap<>();
    for (Outcome<Entry> outcome : store.batch(keys.stream().map(Operation::get).toList())) {
      Trefoil.unlessAbsent(outcome)
          .filter(this::isMine)
          .ifPresent(entry -> mine.put(entry.key(), entry.version()));
    }
    return mine;
  }
}
