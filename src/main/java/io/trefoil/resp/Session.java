package io.trefoil.resp;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.KeyName;
import io.trefoil.redis.Publication;
import io.trefoil.redis.Reply;
import io.trefoil.redis.program.Program;
import io.trefoil.redis.program.ProgramCodec;
import io.trefoil.resp.channel.Sentinel;
import io.trefoil.resp.channel.Subscriptions;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.runtime.view.Readiness;
import io.trefoil.service.Caller;
import io.trefoil.service.ClientMemory;
import io.trefoil.service.ClientNetwork;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/// What the client of one connection has set up, and its way to the keys. Use it on the event loop
/// of the connection.
public final class Session {
  /// How many operations of one connection are under way at once, at most.
  public static final int KEYS_AT_ONCE = 16;

  private final SessionServices services;
  private final long id;
  private final Caller.Origin origin;
  private final ScheduledExecutorService loop;
  private final Subscriptions subscriptions;
  private final ReplyClock clock;

  /// Null while the client may do nothing.
  private Caller caller;

  /// Null before AUTH. It is checked again when its rights have changed.
  private String token;

  /// Null without MULTI and WATCH.
  private RespTransaction transaction;

  private String command = "";
  private Bytes lastKey = Bytes.EMPTY;
  private Optional<Bytes> name;
  private int database;
  private int protocol;
  private boolean hasQuit;
  private boolean isInParts;

  /// The session of a new connection.
  ///
  /// @param loop the connection's event loop, for timers
  public Session(
      SessionServices services, long id, SocketAddress from, ScheduledExecutorService loop) {
    this.loop = loop;
    this.subscriptions = new Subscriptions(services.broker());
    this.services = services;
    this.clock = new ReplyClock(settings().resp().timeout());
    this.id = id;
    this.origin = new Caller.Origin(from, () -> "RESP " + command, clock::readNanos);
    reset();
  }

  /// Forgets all that the client has set up.
  public void reset() {
    subscriptions.clear();
    endTransaction();
    token = null;
    caller = services.anonymous(origin).orElse(null);
    name = Optional.empty();
    database = 0;
    protocol = 2;
  }

  /// Who asks.
  ///
  /// @throws ProblemException if the client must authenticate first
  public Caller caller() {
    if (caller == null) {
      throw services.log().unauthenticated(origin, "Authentication required.");
    }
    return isInParts ? caller.inParts() : caller;
  }

  /// Runs the many operations of a command that runs alone. They go at the client's rate, and are
  /// not refused by that limit ([Caller#inParts]). Each has its own timeout.
  public <T> Uni<T> inParts(Uni<T> parts) {
    return Uni.createFrom()
        .voidItem()
        .invoke(() -> isInParts = true)
        .invoke(clock::allowParts)
        .replaceWith(parts)
        .onTermination()
        .invoke(() -> isInParts = false);
  }

  /// The time that is left for the current command.
  public ReplyClock clock() {
    return clock;
  }

  /// Whether the client must authenticate before it may do anything.
  public boolean isUnauthenticated() {
    return caller == null;
  }

  /// What budgets count as its client.
  public String client() {
    return caller == null ? ClientNetwork.of(origin.address()) : caller.client();
  }

  /// Takes a token. If it is refused, the session stays as it was.
  public Uni<Caller> authenticate(String given) {
    // The refusal must come before the reply is due, or the client would only see a timeout.
    Duration patience = settings().resp().timeout().multipliedBy(2).dividedBy(3);
    return services
        .identify(given, origin, patience)
        .invoke(
            known -> {
              caller = known;
              token = known.hasToken() ? given : null;
            });
  }

  /// Goes on with the rights that the client has now. Fails if it has none.
  public <T> Uni<T> authenticated(Supplier<Uni<T>> then) {
    if (caller != null && caller.isCurrent()) {
      return then.get();
    }
    if (token != null) {
      return authenticate(token)
          .onFailure(failure -> ErrorReplies.is(failure, ProblemKind.UNAUTHENTICATED))
          .invoke(() -> caller = null)
          .chain(then::get);
    }
    caller = services.anonymous(origin).orElse(null);
    return Uni.createFrom().item(this::caller).chain(then::get);
  }

  /// Names the command that the access log shows with a refusal.
  public void begin(PortCommand next) {
    command = next.name();
  }

  /// The key that a command has named last. It stands for the keys of a script or an EXEC in the
  /// log.
  Bytes lastKey() {
    return lastKey;
  }

  /// The number of the connection at this node.
  public long id() {
    return id;
  }

  /// Where the client is.
  public SocketAddress address() {
    return origin.address();
  }

  /// What the client calls its connection.
  public Optional<Bytes> name() {
    return name;
  }

  /// Names the connection.
  public void name(Optional<Bytes> chosen) {
    name = chosen;
  }

  /// The selected database.
  public int database() {
    return database;
  }

  /// Selects a database.
  public void select(int chosen) {
    database = chosen;
  }

  /// The version of RESP: 2 or 3.
  public int protocol() {
    return protocol;
  }

  /// Changes the version of RESP.
  public void protocol(int chosen) {
    protocol = chosen;
  }

  /// Ends the connection after the current command.
  public void quit() {
    hasQuit = true;
  }

  /// Whether no more commands are read.
  public boolean hasQuit() {
    return hasQuit;
  }

  /// The way to all keys.
  public KeyService keys() {
    return services.keys();
  }

  /// Puts a flush into the audit log and on the timeline.
  ///
  /// @param database its number, or `all`
  public Uni<Void> announceFlush(String database) {
    return services.announcements().announceFlush(caller(), database);
  }

  /// Runs a command alone. It counts as traffic even if it needs no operation.
  public Uni<Reply> counted(PortCommand alone, Supplier<Uni<Reply>> work) {
    if (caller == null) {
      return work.get();
    }
    Runnable count = keys().traffic().begin(caller, () -> "Redis " + alone.name());
    return work.get().eventually(count);
  }

  /// Records the failure of a command for the operator, if a limit has caused it.
  ///
  /// @param command empty if it is not known which command of a script or an EXEC has failed
  void refused(String command, KeyName key, ProblemException refusal) {
    if (caller != null) {
      keys()
          .traffic()
          .refused(
              caller, "Redis " + (command.isEmpty() ? "command" : command), nameOf(key), refusal);
    }
  }

  private String nameOf(KeyName key) {
    try {
      return key.name().length() == 0
          ? ""
          : caller.stored(key.database(), key.name().array()).text();
    } catch (ProblemException _) {
      return ""; // It is too long.
    }
  }

  /// The budgets of all clients.
  public ClientMemory memory() {
    return services.memory();
  }

  /// The node's settings.
  public TrefoilSettings settings() {
    return services.settings();
  }

  /// Whether the client has sent MULTI or WATCH, and has not ended that transaction.
  public boolean hasTransaction() {
    return transaction != null;
  }

  /// Whether commands are queued until EXEC.
  public boolean isInMulti() {
    return transaction != null && transaction.isQueueing();
  }

  /// What the client watches and has queued.
  public RespTransaction transaction() {
    if (transaction == null) {
      transaction = new RespTransaction(this, loop);
    }
    return transaction;
  }

  /// Forgets what the client watches and has queued.
  public void endTransaction() {
    if (transaction != null) {
      transaction.close();
      transaction = null;
    }
  }

  /// Where a key of the selected database is stored.
  ///
  /// @throws ProblemException if it is too long
  public Key stored(Bytes key) {
    return caller().stored(database, key.array());
  }

  /// Checks the rights for a command before it joins others, so that it fails alone. If it has
  /// several keys, which of them it writes is known only when it has run.
  ///
  /// @throws ProblemException if a key is too long, there are too many, or a right is missing
  public AllowedCommand allow(List<Bytes> words) {
    CommandSpec spec = Program.COMMANDS.find(words.getFirst()).orElseThrow();
    SequencedMap<Key, Bytes> named = new LinkedHashMap<>(2);
    for (Bytes each : spec.keys().in(words)) {
      named.put(stored(each), each);
      lastKey = each;
      if (named.size() > Operation.Transaction.MAX_SIZE) {
        throw OutcomeProblems.invalid(ChangeResult.Cause.TRANSACTION_TOO_LARGE);
      }
    }
    Role role = spec.writes() && named.size() == 1 ? Role.WRITER : Role.READER;
    named.keySet().forEach(key -> caller().require(Need.of(role, key.text())));
    return new AllowedCommand(spec, words, named);
  }

  /// Sends the messages that a script has published, in their order. It never fails, because the
  /// script has taken effect.
  public Uni<Void> publish(List<Publication> messages) {
    return Multi.createFrom()
        .iterable(messages)
        .onItem()
        .transformToUni(
            each ->
                services
                    .node()
                    .broadcast(ProgramCodec.encode(each.words()))
                    .onFailure()
                    .recoverWithNull())
        .merge()
        .onItem()
        .ignoreAsUni();
  }

  /// Sends a command to all nodes, and gives the answers of those that have a Redis port.
  public Uni<List<List<Bytes>>> broadcast(List<Bytes> words) {
    requireServing();
    clock.requireTime();
    return keys()
        .broadcast(caller(), ProgramCodec.encode(words))
        .map(
            result ->
                result.answers().stream()
                    .map(ProgramCodec::words)
                    .filter(part -> !part.isEmpty())
                    .toList());
  }

  /// Throws a [ProblemException] if this node is not in touch with its cluster, or if the cluster
  /// waits for its restore.
  public void requireServing() {
    Readiness readiness = services.node().readiness();
    if (!readiness.canServe()) {
      throw new ProblemException(
          Problem.of(ProblemKind.NOT_READY, readiness.reason() + " Nothing was done."));
    }
    keys().requireOpen(caller());
  }

  /// What the client has subscribed to.
  public Subscriptions subscriptions() {
    return subscriptions;
  }

  /// Whether the client is a subscriber in RESP2, where it may send only a few commands.
  public boolean isOnlyListening() {
    return protocol == 2 && !subscriptions.isEmpty();
  }

  /// Whether the client still has a right. Unlike a command, this does not check its token again.
  public boolean may(Need need) {
    return caller != null && caller.isCurrent() && caller.may(need);
  }

  /// Ends after a time, on the connection's event loop. The current command may then take longer
  /// than its timeout.
  public Uni<Void> pause(Duration time) {
    clock.allowParts();
    return Uni.createFrom().voidItem().onItem().delayIt().onExecutor(loop).by(time);
  }

  /// Finds the node that clients of Sentinel should use.
  public Sentinel sentinel() {
    return services.sentinel();
  }

  /// Executes an operation. Fails with a [ProblemException] if it is invalid, was not done, or its
  /// outcome is unknown.
  public Uni<Outcome> execute(Operation operation) {
    return keys()
        .execute(caller(), request(operation))
        .map(outcome -> OutcomeProblems.definite(outcome, !(operation instanceof Operation.Get)));
  }

  /// Does work that is too long for an event loop; see [io.trefoil.service.Computations#run].
  public <T> Uni<T> compute(long heldBytes, Supplier<T> work) {
    var timeout = Duration.ofMillis(clock.timeoutMillis());
    return services.computations().run(client(), heldBytes, timeout, work);
  }

  /// An operation with the time that is left for it.
  ///
  /// @throws ProblemException if there is none
  public Request request(Operation operation) {
    return new Request(operation, Request.Ack.QUORUM, 0, clock.timeoutMillis());
  }
}
