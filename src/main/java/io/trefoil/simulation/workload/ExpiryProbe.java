package io.trefoil.simulation.workload;

import io.trefoil.core.machine.Command;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// Checks that a healthy cluster tells a watcher of each expiry within seconds. It writes one value
/// at each node, and nobody reads it. The writes have an Idempotency-Key and a long timeout, so
/// that their registers are kept long after the values have expired.
public final class ExpiryProbe {

  /// The rule that [#check] tests.
  public static final String RULE = "a healthy cluster tells of an expiry within seconds";

  /// How long the watch, the writes, their time to live and the events may take together.
  public static final Duration DURATION = Duration.ofSeconds(9);

  private static final String PREFIX = "expiring/";
  private static final long TTL_MILLIS = 1_000;
  private static final long TIMEOUT_MILLIS = 60_000;

  private final World world;

  /// The keys whose expiry has not been told.
  private final Set<Key> awaited = new LinkedHashSet<>();

  private boolean hasBegun;

  /// A probe that has not started.
  public ExpiryProbe(World world) {
    this.world = world;
  }

  /// Starts the watch. The values are written when it has begun.
  public void start() {
    var keys = new WatchedKeys.WithPrefix(PREFIX);
    world.watch(
        world.running().getFirst(),
        number -> new Command.Watch(number, keys, Optional.empty(), false, TIMEOUT_MILLIS),
        event -> event.ifPresent(this::take));
  }

  private void take(WatchEvent event) {
    if (event instanceof WatchEvent.Began && !hasBegun) {
      hasBegun = true;
      world.running().forEach(this::write);
    } else if (event instanceof WatchEvent.Changed changed) {
      changed.changes().stream()
          .filter(change -> change.kind() == KeyChange.Kind.EXPIRE)
          .forEach(change -> awaited.remove(change.key()));
    }
  }

  /// A write may fail, for example because clocks were set back. Then no event is due.
  private void write(Host host) {
    var key = new Key(PREFIX + host.number());
    var put = new Operation.Put(key, Values.of(key.text()), new Condition.Always());
    awaited.add(key);
    world.ask(
        host,
        new Request(put, Request.Ack.QUORUM, 1, TIMEOUT_MILLIS).expiringAfter(TTL_MILLIS),
        outcome -> {
          if (!(outcome.orElse(null) instanceof Outcome.Done)) {
            awaited.remove(key);
          }
        });
  }

  /// Whether all events have come.
  public boolean isDone() {
    return hasBegun && awaited.isEmpty();
  }

  /// What is missing; empty if [#isDone].
  public Optional<String> check() {
    return isDone()
        ? Optional.empty()
        : Optional.of(hasBegun ? "not told: " + awaited : "the watch has not begun");
  }
}
