package io.trefoil.resp;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandGroup;
import io.trefoil.redis.Reply;
import io.trefoil.redis.program.WatchedState;
import io.trefoil.service.Budget;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// What a client watches, and what it has queued since MULTI. Both count in the budget for
/// requests, so a transaction that its client does not end in time is aborted.
public final class RespTransaction {

  /// About the memory of a watched key.
  private static final int WATCH_BYTES = 1 << 10;

  /// About the memory that EXEC needs for each queued command.
  private static final int PLAN_BYTES = 300;

  /// The time from the first WATCH or MULTI to EXEC. It is long enough for a person who types.
  private static final int MAX_MINUTES = 5;

  private static final Reply QUEUED = new Reply.Status("QUEUED");

  record Queued(PortCommand command, List<Bytes> words) {}

  private final Session session;
  private final Budget.Hold memory;
  private final Future<?> timer;
  private Map<Key, WatchedState> watched = new HashMap<>();
  private List<Queued> queued = new ArrayList<>();
  private long bytes;
  private boolean isQueueing;

  /// When the first absent key was [pinned][WatchedState.Pin], by `System.nanoTime`.
  private OptionalLong pinnedNanos = OptionalLong.empty();

  /// Why EXEC will be refused; null if it will not.
  private String aborted;

  RespTransaction(Session session, ScheduledExecutorService loop) {
    this.session = session;
    this.memory = session.memory().requests().open(session.client());
    this.timer =
        loop.schedule(
            () -> abort("it was open for more than " + MAX_MINUTES + " minutes"),
            MAX_MINUTES,
            TimeUnit.MINUTES);
  }

  /// MULTI, EXEC, DISCARD, WATCH and UNWATCH.
  public static List<PortCommand> commands() {
    CommandGroup group = CommandGroup.TRANSACTION;
    PortCommand.InMulti atOnce = PortCommand.InMulti.NOT_QUEUED;
    return List.of(
        PortCommand.local("MULTI", 1, group, (session, _) -> session.transaction().multi())
            .inMulti(PortCommand.InMulti.REFUSED),
        PortCommand.of("EXEC", 1, group, (session, _) -> begun(session, "EXEC").exec())
            .inMulti(atOnce),
        PortCommand.local("DISCARD", 1, group, (session, _) -> begun(session, "DISCARD").end())
            .inMulti(atOnce),
        PortCommand.of("WATCH", -2, group, (session, words) -> session.transaction().watch(words))
            .inMulti(PortCommand.InMulti.REFUSED),
        PortCommand.local("UNWATCH", 1, group, (session, _) -> session.transaction().end()));
  }

  /// A command was refused before it could run or be queued. A client may have sent the rest of its
  /// transaction already, which must not run without its MULTI, its WATCH, or one of its commands.
  public static void refused(Session session, Bytes name) {
    if (name.is("EXEC") || name.is("DISCARD")) {
      if (session.isInMulti()) {
        session.endTransaction();
      }
    } else if (session.isInMulti()
        || !session.isUnauthenticated() && (name.is("WATCH") || name.is("MULTI"))) {
      session.transaction().isQueueing |= name.is("MULTI");
      session.transaction().abort("of previous errors");
    }
  }

  private static RespTransaction begun(Session session, String command) {
    if (!session.isInMulti()) {
      throw new CommandException("ERR " + command + " without MULTI");
    }
    return session.transaction();
  }

  boolean isQueueing() {
    return isQueueing;
  }

  private Reply multi() {
    isQueueing = true;
    return Reply.OK;
  }

  /// Queues a command that takes so many bytes of memory.
  public Reply queue(PortCommand command, List<Bytes> words, int size) {
    if (command.is(PortCommand.InMulti.REFUSED)) {
      throw new CommandException("ERR Command not allowed inside a transaction");
    }
    if (aborted == null) {
      take(size);
      memory.grow(PLAN_BYTES);
      queued.add(new Queued(command, words));
    }
    return QUEUED;
  }

  private void take(int size) {
    int most = session.settings().limits().batchBytes();
    bytes += size;
    if (bytes > most) {
      throw new ProblemException(
          Problem.of(
              ProblemKind.VALUE_TOO_LARGE,
              "The transaction takes more than %d bytes (trefoil.limits.batch-bytes)."
                  .formatted(most)));
    }
    memory.grow(size);
  }

  private Uni<Reply> watch(List<Bytes> words) {
    if (words.size() - 1 > Operation.Transaction.MAX_SIZE) {
      abort("its WATCH failed");
      throw CommandException.tooMany("WATCH", Operation.Transaction.MAX_SIZE, "keys");
    }
    return Multi.createFrom()
        .iterable(words.subList(1, words.size()))
        .map(session::stored)
        .onItem()
        .transformToUni(key -> state(key).invoke(now -> remember(key, now)))
        .merge(Session.KEYS_AT_ONCE)
        .onItem()
        .ignoreAsUni()
        .onFailure()
        .invoke(() -> abort("its WATCH failed"))
        .onCancellation()
        .invoke(() -> abort("its WATCH failed"))
        .replaceWith(Reply.OK);
  }

  private void remember(Key key, WatchedState state) {
    if (aborted == null && watched.putIfAbsent(key, state) == null) {
      take(WATCH_BYTES);
    }
  }

  private Uni<WatchedState> state(Key key) {
    return session
        .execute(new Operation.Get(key, Consistency.LINEARIZABLE))
        .chain(
            outcome ->
                ((Outcome.Found) outcome)
                    .record()
                    .map(record -> Uni.createFrom().item(new WatchedState(record.version(), true)))
                    .orElseGet(() -> pin(key)));
  }

  private Uni<WatchedState> pin(Key key) {
    if (pinnedNanos.isEmpty()) {
      pinnedNanos = OptionalLong.of(System.nanoTime());
    }
    Request request =
        session
            .request(new WatchedState.Pin(key))
            .identifiedBy(ThreadLocalRandom.current().nextLong() | 1, 0);
    return session
        .keys()
        .transactCommands(session.caller(), request, 1)
        .map(
            outcome ->
                WatchedState.Pin.stateIn(
                    ((Outcome.Unchanged) OutcomeProblems.definite(outcome, false)).reply()));
  }

  /// Whether a pin may end before the transaction does. A change of its key could then be missed.
  private boolean hasOldPin() {
    return pinnedNanos.isPresent()
        && System.nanoTime() - pinnedNanos.getAsLong()
            > session.settings().idempotencyTime().toNanos();
  }

  private Uni<Reply> exec() {
    timer.cancel(false);
    if (aborted != null) {
      end();
      throw new CommandException("EXECABORT Transaction discarded because " + aborted + ".");
    }
    Uni<Reply> run =
        hasOldPin()
            ? Uni.createFrom().item(Reply.NULL_ARRAY)
            : new TransactionRun(session).run(queued, watched);
    return run.onTermination().invoke(this::end);
  }

  private void abort(String because) {
    if (aborted == null) {
      aborted = because;
      queued = List.of();
      watched = Map.of();
      close();
    }
  }

  private Reply end() {
    session.endTransaction();
    return Reply.OK;
  }

  void close() {
    timer.cancel(false);
    memory.close();
  }
}
