package io.trefoil.simulation.workload;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import io.trefoil.wire.codec.WireLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// One node of a healthy cluster falls sick, but stays a member. Its client goes on running
/// transactions. A client at another node writes one of their keys, and must never wait long.
public final class SickNodeProbe {
  /// The rule that is checked.
  public static final String RULE = "clients at a healthy majority make progress";

  /// How long the probe takes.
  public static final Duration DURATION = Duration.ofSeconds(6);

  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final long TRANSACTION_MILLIS = 8_000;

  /// What is wrong with the node.
  public enum Sickness {
    BLOCKED_STREAMS,
    STALLED_DISK,
    STARVED_PROCESSOR;

    Fault at(int host) {
      return switch (this) {
        case BLOCKED_STREAMS -> new Fault.SmallPackets(host, WireLimits.DATAGRAM_BYTES);
        case STALLED_DISK -> new Fault.SlowDisk(host, 2_000);
        case STARVED_PROCESSOR -> new Fault.SlowProcessor(host, Duration.ofMillis(30));
      };
    }
  }

  private final World world;
  private final Key shared = new Key("sick/count");
  private final long endNanos;
  private Optional<String> failure = Optional.empty();

  /// Makes a host sick, and starts the clients.
  public SickNodeProbe(World world, int sick, Sickness sickness) {
    this.world = world;
    this.endNanos = world.nanos() + DURATION.toNanos() - Request.DEFAULT_TIMEOUT_MILLIS * 1_000_000;
    world.apply(sickness.at(sick));
    var order = put(new Key("sick/order"), 2 * WireLimits.DATAGRAM_BYTES);
    var transaction = new OperationList(List.of(put(shared, 1), order));
    repeat(world.host(sick), Request.of(transaction).within(TRANSACTION_MILLIS), Optional.empty());
    repeat(world.host((sick + 1) % world.hosts().size()), put(shared, 1), Optional.of(sickness));
  }

  /// @param mustSurvive present for the client whose requests must succeed
  private void repeat(Host host, Request request, Optional<Sickness> mustSurvive) {
    if (world.nanos() < endNanos) {
      world.ask(
          host,
          request,
          outcome -> {
            if (mustSurvive.isPresent()
                && outcome.filter(Outcome.Done.class::isInstance).isEmpty()) {
              failure =
                  Optional.of("beside " + mustSurvive.get() + ", a write ended with " + outcome);
            }
            world.after(PAUSE, () -> repeat(host, request, mustSurvive));
          });
    }
  }

  /// What went wrong; empty if nothing did. Call this after the [#DURATION].
  public Optional<String> check() {
    return failure;
  }

  private static Request put(Key key, int bytes) {
    return Request.of(new Operation.Put(key, Value.of(new byte[bytes]), new Condition.Always()));
  }
}
