package io.trefoil.simulation.workload;

import io.trefoil.core.model.ChangeResult.Cause;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.simulation.history.History;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Host.Status;
import io.trefoil.simulation.world.World;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// The clients of a simulated cluster. They send each operation to any node that accepts their
/// connection, give up when the answer is long overdue, and record everything in the history.
public final class Clients {

  private static final String RULE = "every operation is answered in its time";
  static final String PROGRESS = "without faults no operation fails";
  private static final String REPEATS = "a repeated request is known as the same";
  private static final Duration RETRY = Duration.ofMillis(50);

  /// A client that knows the outcome repeats every third operation all the same, up to twice.
  private static final int ONE_IN = 3;

  private static final int MAX_REPEATS = 2;
  private static final long GRACE = Duration.ofMillis(50).toNanos();

  private final World world;
  private final History history;
  private final RandomGenerator random;
  private final long timeoutMillis;

  /// For clients that keep their connections: the node that has served their last request.
  private final Map<Integer, Optional<Host>> connections = new LinkedHashMap<>();

  private boolean isCrowd;
  private boolean variesTimeouts;
  private boolean stopped;
  private boolean expectsSuccess;
  private int open;
  private long keys;

  /// The sessions that have an open call. Session `i` has the Idempotency-Key `~i`, which is
  /// negative.
  private final BitSet sessions = new BitSet();

  /// Clients of a world.
  ///
  /// @param timeoutMillis the timeout of each operation
  public Clients(World world, History history, long timeoutMillis) {
    this.world = world;
    this.history = history;
    this.random = world.streams().stream("clients");
    this.timeoutMillis = timeoutMillis;
  }

  /// The number of operations under way, those included that wait for a node.
  public int open() {
    return open;
  }

  /// Clients start nothing new from now on, not even after an answer that arrives.
  public void stop() {
    stopped = true;
  }

  /// Ends [#stop].
  public void resume() {
    stopped = false;
  }

  /// Sets whether it breaks a rule if a request that is sent from now on is not done, or has an
  /// unknown outcome. That holds for each request, even if its client would repeat it.
  public void expectSuccess(boolean isExpected) {
    expectsSuccess = isExpected;
  }

  /// Lets a client stay with one node for as long as that serves it. So it gets more done while
  /// other nodes fail.
  void keepConnection(int client) {
    connections.put(client, Optional.empty());
  }

  /// From now on, the nodes see all clients as connections of one client, as if they had the same
  /// token or address. The clients name no timeout, so a strained node may take longer.
  void formCrowd() {
    isCrowd = true;
  }

  /// From now on, one in eight requests that may fail has a timeout of a few milliseconds.
  void varyTimeouts() {
    variesTimeouts = true;
  }

  private Source sourceOf(int client) {
    record Shared(String client, Object connection, boolean acceptsLongerTimeout)
        implements Source {}
    return isCrowd ? new Shared("all", client, true) : Source.of("client " + client, client);
  }

  /// Random numbers for the clients' choices.
  public RandomGenerator random() {
    return random;
  }

  /// What they have seen.
  History history() {
    return history;
  }

  /// Their world.
  public World world() {
    return world;
  }

  /// Runs work after a delay, unless clients were stopped before.
  public void after(Duration pause, Runnable work) {
    world.after(
        pause,
        () -> {
          if (!stopped) {
            work.run();
          }
        });
  }

  /// Sends an operation to any running node.
  ///
  /// @param then receives the outcome; empty if the connection broke or the client gave up
  public void ask(int client, Operation operation, Consumer<Optional<Outcome>> then) {
    ask(client, hostOf(client), operation, then);
  }

  /// Sends an operation to a node; if it does not run, to another one a little later.
  public void ask(int client, Host host, Operation operation, Consumer<Optional<Outcome>> then) {
    if (host.status() == Status.DOWN) {
      postpone(() -> ask(client, operation, then));
    } else {
      new PendingCall(client, host, request(operation), then).attempt(host);
    }
  }

  /// Sends a write whose value expires to any running node.
  ///
  /// @param ttlMillis how long after the request
  public void ask(
      int client, Operation operation, long ttlMillis, Consumer<Optional<Outcome>> then) {
    Host host = hostOf(client);
    if (host.status() == Status.DOWN) {
      postpone(() -> ask(client, operation, ttlMillis, then));
    } else {
      Request request = request(operation).expiringAfter(ttlMillis);
      new PendingCall(client, host, request, then).attempt(host);
    }
  }

  /// No process runs on the host: the client turns to another one a little later.
  private void postpone(Runnable request) {
    open++;
    world.after(
        RETRY,
        () -> {
          open--;
          if (!stopped) {
            request.run();
          }
        });
  }

  /// Whether an answer comes in time now. The clock of a node may be too slow by a tenth.
  private boolean isInTime(long sent) {
    return world.nanos() - sent <= maxMillis() * 1_120_000 + GRACE;
  }

  private long maxMillis() {
    return isCrowd ? Source.EXTENSION * timeoutMillis : timeoutMillis;
  }

  private Request request(Operation operation) {
    boolean isHasty = variesTimeouts && !expectsSuccess && random.nextInt(8) == 0;
    return new Request(
        operation, Request.Ack.QUORUM, 0, isHasty ? random.nextLong(5, 60) : timeoutMillis);
  }

  /// Asks any running node for one page of keys.
  ///
  /// @param used all keys that were ever written, those of later writes included
  /// @param then runs when the page is complete, or the client gave up
  void list(int client, PendingListing.Range range, Collection<Key> used, Runnable then) {
    Host host = anyHost();
    if (host.status() == Status.DOWN) {
      postpone(() -> list(client, range, used, then));
      return;
    }
    var listing = new PendingListing(world, history, client, host, range, used);
    long sent = world.nanos();
    long interruptions = host.interruptions();
    open++;
    world.ask(
        host,
        listing.request(timeoutMillis),
        answer -> {
          open--;
          if (!isInTime(sent) && host.interruptions() == interruptions) {
            world.violated(RULE, host + " lists late");
          }
          finish(client, host, listing, listing.take(answer), then);
        });
  }

  /// Reads what the page leaves open, one key after another.
  private void finish(
      int client, Host host, PendingListing listing, List<Key> unsettled, Runnable then) {
    if (stopped) {
      return;
    }
    if (unsettled.isEmpty()) {
      then.run();
      return;
    }
    Key key = unsettled.getFirst();
    List<Key> rest = unsettled.subList(1, unsettled.size());
    ask(
        client,
        host,
        new Operation.Get(key, Consistency.LINEARIZABLE),
        outcome -> {
          listing.read(key, outcome);
          finish(client, host, listing, rest, then);
        });
  }

  /// Sends an operation to any running node, and repeats it at others with the same Idempotency-Key
  /// until the outcome is known, and sometimes after that, as long as the nodes remember it. In the
  /// history this is one operation. Every other one belongs to a session.
  ///
  /// @param ttlMillis how long after the request the value expires; 0 for never
  public void askUntilKnown(
      int client, Operation operation, long ttlMillis, Consumer<Optional<Outcome>> then) {
    Host host = hostOf(client);
    if (host.status() == Status.DOWN) {
      postpone(() -> askUntilKnown(client, operation, ttlMillis, then));
    } else {
      Request request =
          new Request(operation, Request.Ack.QUORUM, ++keys, timeoutMillis)
              .expiringAfter(ttlMillis);
      if (keys % 2 == 0) {
        int session = sessions.nextClearBit(0);
        sessions.set(session);
        request = request.identifiedBy(~session, keys);
      }
      new PendingCall(client, host, request, then).attempt(host);
    }
  }

  /// Where a client sends its next operation. A connection is kept only if that succeeds.
  private Host hostOf(int client) {
    Optional<Host> kept = connections.getOrDefault(client, Optional.empty());
    connections.replace(client, Optional.empty());
    return kept.orElseGet(this::anyHost);
  }

  /// A host at random, whether a process runs there or not.
  Host anyHost() {
    List<Host> hosts = world.hosts();
    return hosts.get(random.nextInt(hosts.size()));
  }

  /// One operation from the request to the answer, in one or several attempts.
  private final class PendingCall {

    private final Request request;
    private final Consumer<Optional<Outcome>> then;
    private final long begun = world.nanos();
    private final int call;
    private int attempts;
    private boolean hasEnded;

    PendingCall(int client, Host host, Request request, Consumer<Optional<Outcome>> then) {
      this.request = request;
      this.then = then;
      this.call = history.invoke(client, host.number(), request, world.nanos());
      open++;
    }

    private boolean isRepeated() {
      return request.idempotency() != 0;
    }

    void attempt(Host host) {
      int number = ++attempts;
      send(
          host,
          outcome -> {
            if (attempts == number) {
              attempts++;
              take(outcome);
            } else if (isRepeated()) {
              outcome.ifPresent(late -> history.answer(call, late, world.nanos()));
            }
          });
    }

    /// Sends one request, and expects the answer in its time.
    ///
    /// @param client receives the outcome; empty if the connection broke or the client gave up. It
    ///   may be called again later, and must ignore that
    private void send(Host host, Consumer<Optional<Outcome>> client) {
      long sent = world.nanos();
      long interruptions = host.interruptions();
      boolean mustSucceed = expectsSuccess;
      boolean[] answered = {false};
      world.after(
          Duration.ofMillis(2 * maxMillis()),
          () -> {
            if (!answered[0]) {
              boolean excused = host.interruptions() != interruptions || !host.isServing();
              require(excused, host, "does not answer");
              client.accept(Optional.empty());
            }
          });
      world.ask(
          host,
          request,
          sourceOf(history.call(call).client()),
          outcome -> {
            boolean excused = outcome.isEmpty() || host.interruptions() != interruptions;
            require(isInTime(sent) || excused, host, "answers late");
            outcome.ifPresent(answer -> note(host, answer, mustSucceed));
            answered[0] = true;
            client.accept(outcome);
          });
    }

    private void note(Host host, Outcome outcome, boolean mustSucceed) {
      if (!(outcome instanceof Outcome.NotDone || outcome instanceof Outcome.Unknown)) {
        connections.replace(history.call(call).client(), Optional.of(host));
      } else if (outcome instanceof Outcome.Unknown(Outcome.Reason.Superseded _)) {
        if (!hasEnded) {
          world.violated(REPEATS, outcome + " for " + history.call(call));
        }
      } else if (mustSucceed) {
        world.violated(PROGRESS, outcome + " for " + history.call(call));
      }
      if (outcome.equals(new Outcome.Invalid(Cause.IDEMPOTENCY_KEY_REUSED))) {
        world.violated(REPEATS, outcome + " for " + history.call(call));
      }
    }

    private void require(boolean holds, Host host, String otherwise) {
      if (!holds) {
        world.violated(RULE, host + " " + otherwise + ": " + history.call(call));
      }
    }

    /// Handles the end of an attempt.
    private void take(Optional<Outcome> outcome) {
      if (!isRepeated()) {
        outcome.ifPresent(o -> history.complete(call, o, world.nanos()));
        end(outcome);
        return;
      }
      outcome.ifPresent(o -> history.answer(call, o, world.nanos()));
      Optional<Outcome> known = history.call(call).outcome();
      if (known.isPresent()) {
        end(known);
        doubt(MAX_REPEATS);
      } else if (isRemembered() && !stopped) {
        world.after(RETRY, this::repeat);
      } else {
        end(Optional.empty());
      }
    }

    private void end(Optional<Outcome> outcome) {
      hasEnded = true;
      if (request.sequence() != 0) {
        sessions.clear((int) ~request.idempotency());
      }
      open--;
      if (!stopped) {
        then.accept(outcome);
      }
    }

    /// Whether an answer to a request that is sent now can come while its outcome is remembered.
    private boolean isRemembered() {
      return world.nanos() - begun + 2 * timeoutMillis * 1_000_000
          < world.settings().idempotency().toNanos();
    }

    private void repeat() {
      Host host = anyHost();
      if (host.status() == Status.DOWN) {
        take(Optional.empty());
      } else {
        attempt(host);
      }
    }

    /// Repeats an operation whose outcome is known, as a client that lost the answer would.
    private void doubt(int most) {
      if (most == 0 || stopped || random.nextInt(ONE_IN) > 0) {
        return;
      }
      after(
          Duration.ofNanos(random.nextLong(world.settings().idempotency().toNanos())),
          () -> {
            Host host = anyHost();
            if (isRemembered() && host.status() != Status.DOWN) {
              send(host, outcome -> outcome.ifPresent(o -> history.answer(call, o, world.nanos())));
              doubt(most - 1);
            }
          });
    }
  }
}
