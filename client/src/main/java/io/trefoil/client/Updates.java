package io.trefoil.client;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Implements {@link Trefoil#update(String,Function)}: read, compute, and compare-and-set, until the
 * write succeeds. The thread first waits for its turn in {@link KeyQueues}.
 */
final class Updates {
  private Updates() {}

  static Entry run(
      Trefoil store, String key, Function<Optional<Entry>, Value> function, WriteOptions options) {
    options.requireOnly("an update", "ttl", "timeout", "fencedBy");
    Deadline deadline = Deadline.of(store.transport());
    try (KeyQueues.Turn turn = store.queues.turn(store, deadline)) {
      turn.add(Set.of(key));
      return repeat(store, deadline, key, function, options);
    }
  }

  private static Entry repeat(
      Trefoil store,
      Deadline deadline,
      String key,
      Function<Optional<Entry>, Value> function,
      WriteOptions options) {
    UpdatePace pace = store.queues.pace(key);
    long begun = System.nanoTime();
    for (int attempts = 1; ; attempts++) {
      Optional<Entry> found = store.until(deadline).get(key);
      pace.found(found.map(Entry::version).orElse(""));
      Value value =
          Objects.requireNonNull(function.apply(found), "the function of an update returned null");
      WriteOptions condition =
          found.map(entry -> options.ifVersion(entry.version())).orElseGet(options::ifAbsent);
      Optional<Instant> kept =
          found
              .flatMap(Entry::expires)
              .filter(any -> options.fields.getOrDefault("ttl", "keep").equals("keep"));
      WriteOptions write = kept.isPresent() ? condition.keepTtl() : condition;
      try {
        Written written = store.until(deadline).put(key, value, write.untimed());
        pace.won(written.version(), begun, System.nanoTime());
        return new Entry(key, value, written.version(), kept);
      } catch (RefusedException e) {
        if (e.isLockLost()) {
          throw e;
        }
        if (!deadline.allowsRetry(begun, attempts)) {
          throw store.notDone(
              "contended", "other clients changed the key first, " + attempts + " times");
        }
      }
    }
  }
}
