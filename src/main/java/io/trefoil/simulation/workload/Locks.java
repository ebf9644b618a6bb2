package io.trefoil.simulation.workload;

import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.invariant.ForcedPartitions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Clients take one lock again and again, as docs/guides/locks.md describes: a key whose value
/// expires. Some holders freeze until long after their time.
///
/// A later holder has a higher fencing token. No two hold the lock at the same time, unless a
/// forced recovery has lost it.
public final class Locks implements Workload {

  private static final Key LOCK = new Key("lock");
  private static final long TTL_MILLIS = 4_000;

  /// A holder relies on its lock only for a part of the time, because clocks may be wrong.
  private static final long RELIED_NANOS = Duration.ofMillis(TTL_MILLIS / 2).toNanos();

  private static final Duration MAX_HOLD = Duration.ofMillis(300);
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final int ONE_FREEZES_IN = 4;

  private final ForcedPartitions forced = new ForcedPartitions(MajorityLoss.SURVIVOR);
  private final int clients;
  private final int rounds;
  private final int[] left;
  private final TreeSet<Long> granted = new TreeSet<>();
  private Optional<Holder> holder = Optional.empty();
  private Optional<String> violation = Optional.empty();
  private int attempts;
  private int busy;

  /// A client that believes that it holds the lock.
  private record Holder(int client, long fencingToken, long untilNanos) {}

  /// @param clients how many clients want the lock
  /// @param rounds how often each takes it
  public Locks(int clients, int rounds) {
    this.clients = clients;
    this.rounds = rounds;
    this.left = new int[clients];
  }

  @Override
  public void start(Clients users) {
    users.world().observe(forced);
    busy = clients;
    for (int client = 0; client < clients; client++) {
      left[client] = rounds;
      acquire(users, client);
    }
  }

  @Override
  public boolean isDone() {
    return busy == 0;
  }

  @Override
  public void finish(Clients users) {
    // Nothing is left to check: the lock was checked during the run.
  }

  @Override
  public Optional<String> check() {
    return violation;
  }

  private void acquire(Clients users, int client) {
    long sent = users.world().nanos();
    long highest = granted.isEmpty() ? 0 : granted.last();
    var take =
        new Operation.Put(LOCK, Values.of("held by attempt " + ++attempts), new Condition.Absent());
    users.ask(
        client,
        take,
        TTL_MILLIS,
        outcome -> {
          if (outcome.orElse(null) instanceof Outcome.Done(Version version, _, _)) {
            hold(
                users,
                client,
                new Holder(client, version.fencingToken(), sent + RELIED_NANOS),
                highest);
            end(users, client, version);
          } else {
            retry(users, client);
          }
        });
  }

  private void retry(Clients users, int client) {
    long pause = users.random().nextLong(PAUSE.toNanos(), 4 * PAUSE.toNanos());
    users.after(Duration.ofNanos(pause), () -> acquire(users, client));
  }

  private void hold(Clients users, int client, Holder next, long highest) {
    boolean isRising = next.fencingToken > highest && granted.add(next.fencingToken);
    boolean isAlone = holder.filter(one -> one.untilNanos > users.world().nanos()).isEmpty();
    if (!isRising || !isAlone && !forced.contains(LOCK)) {
      violation = Optional.of("client %d is %s beside %s".formatted(client, next, holder));
    }
    holder = Optional.of(next);
  }

  /// Most holders free the lock soon. The others freeze, and it expires.
  private void end(Clients users, int client, Version version) {
    Runnable next = () -> next(users, client);
    if (users.random().nextInt(ONE_FREEZES_IN) == 0) {
      users.after(Duration.ofMillis(2 * TTL_MILLIS), next);
    } else {
      users.after(
          Duration.ofNanos(users.random().nextLong(MAX_HOLD.toNanos())),
          () -> {
            holder = holder.filter(one -> one.client != client);
            release(users, client, version, next);
          });
    }
  }

  private void release(Clients users, int client, Version version, Runnable then) {
    var free = new Operation.Delete(LOCK, new Condition.VersionIn(List.of(version)));
    users.ask(client, free, _ -> then.run());
  }

  private void next(Clients users, int client) {
    if (--left[client] == 0) {
      busy--;
    } else {
      acquire(users, client);
    }
  }
}
