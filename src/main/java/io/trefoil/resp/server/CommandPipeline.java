package io.trefoil.resp.server;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Outcome;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.Reply;
import io.trefoil.redis.ReplyEncoder;
import io.trefoil.resp.AllowedCommand;
import io.trefoil.resp.CommandEffect;
import io.trefoil.resp.ErrorReplies;
import io.trefoil.resp.ProgramCall;
import io.trefoil.resp.ReplyClock;
import io.trefoil.resp.RespTransaction;
import io.trefoil.resp.Session;
import io.trefoil.resp.SizeReports;
import io.trefoil.resp.codec.ReceivedCommand;
import io.trefoil.runtime.settings.RespSettings;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The unanswered commands of one connection. It decides which of them run, and gives their replies
/// in order.
///
/// In program order one operation runs at a time, and neighbours on one key share it. So do
/// neighbours on different keys, if [Grouping] says so. In the order per key, one runs for each
/// key. A command that runs alone may change the session, so nothing behind it is even read until
/// it has ended.
///
/// Each reply is given when the [ReplyClock] says that it is due, even if its work has not ended.
final class CommandPipeline {

  /// No more commands are taken while the open ones have so much memory: some hundred small ones.
  private static final int WINDOW_BYTES = 32 << 10;

  /// After a group has failed, the connection forms none for this long. The next would probably
  /// fail too.
  private static final long GROUP_PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

  /// A pipeline of so many bytes may have been cut into packets, so more of it may still come.
  static final int PACKET_BYTES = 1 << 10;

  private static final Reply LATE = ErrorReplies.of(ReplyClock.LATE);

  private static final class Entry {
    private final ReceivedCommand received;
    private final CommandEffect effect;
    private final long arrivedNanos;

    /// Whether its client had all earlier replies when it sent this command.
    private boolean isFirst;

    /// Ends the work that is under way for it with a timeout; null if there is none.
    private Runnable giveUp;

    /// Null until it is prepared.
    private CommandWork work;

    /// Null until it has ended.
    private byte[] reply;

    private boolean isShared;

    Entry(ReceivedCommand received, long arrivedNanos) {
      this.received = received;
      this.effect = CommandEffect.of(received.words());
      this.arrivedNanos = arrivedNanos;
    }

    boolean writes() {
      return effect != CommandEffect.NONE;
    }

    AllowedCommand command() {
      return ((CommandWork.OnKey) work).command();
    }
  }

  private final Session session;
  private final PortCommands table;
  private final Grouping grouping;
  private final CommandInbox inbox;
  private final ReplyClock clock;
  private final Executor loop;
  private final boolean isPerKey;
  private final Deque<Entry> open = new ArrayDeque<>(2);
  private final List<Key> running = new ArrayList<>();

  /// Null while commands are run.
  private ProblemException refusal;

  /// The key of a command that has failed for lack of a quorum; null once it has one again. Until
  /// then membership has proved right, so further keys that seem to have none fail at once. Each
  /// would otherwise hold up all callers of a shared connection for its whole timeout.
  private Key lost;

  /// The command whose time the clock shows.
  private Entry timed;

  // Of all that the client has sent since it last had all its replies.
  private long sentBytes;
  private boolean isBeginning;
  private boolean hasWritten;

  private boolean isAloneRunning;
  private boolean wasReplyLarge;
  private boolean isClosed;
  private int underWay;
  private int bytes;
  private int uncountedBytes;
  private long replyBytes;
  private long groupsFromNanos = System.nanoTime();

  /// @param loop runs a step on the connection's thread, and then lets the connection go on
  CommandPipeline(
      Session session, PortCommands table, Grouping grouping, CommandInbox inbox, Executor loop) {
    this.inbox = inbox;
    this.clock = session.clock();
    this.grouping = grouping;
    this.session = session;
    this.table = table;
    this.loop = loop;
    this.isPerKey = session.settings().resp().order() == RespSettings.Order.PER_KEY;
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  /// Whether it takes another command now.
  boolean hasRoom() {
    Entry last = open.peekLast();
    return last == null
        || bytes < WINDOW_BYTES && (last.reply != null || last.work instanceof CommandWork.OnKey);
  }

  /// The memory of its commands that are too small to count as uploads.
  int uncountedBytes() {
    return uncountedBytes;
  }

  /// The size of the replies that wait for earlier ones.
  long replyBytes() {
    return replyBytes;
  }

  /// Notes bytes that are about to enter the inbox.
  void arrived(int count) {
    if (open.isEmpty() && inbox.isEmpty()) {
      sentBytes = 0;
      isBeginning = true;
      hasWritten = false;
      clock.pipelineBegins();
    }
    sentBytes += count;
  }

  void add(ReceivedCommand received, long arrivedNanos) {
    var entry = new Entry(received, arrivedNanos);
    entry.isFirst = isBeginning;
    isBeginning = false;
    open.add(entry);
    clock.received(entry.effect);
    if (timed == null) {
      time(entry);
    }
    bytes += received.bytes();
    uncountedBytes += received.uncountedBytes();
    await(
        entry,
        false,
        () -> table.prepare(session, received),
        work -> {
          entry.work = work;
          entry.isShared =
              work instanceof CommandWork.OnKey(var command)
                  && !command.isScript()
                  && received.bytes() < WINDOW_BYTES;
        },
        failure -> {
          RespTransaction.refused(
              session, received.words().stream().findFirst().orElse(Bytes.EMPTY));
          fail(entry, failure);
        });
  }

  /// Hands over the replies that are next in order.
  void drain(ReplyOutbox outbox) {
    while (!open.isEmpty() && open.getFirst().reply != null) {
      Entry done = open.remove();
      bytes -= done.received.bytes();
      uncountedBytes -= done.received.uncountedBytes();
      replyBytes -= done.reply.length;
      outbox.add(done.reply);
    }
  }

  /// From now on, commands that have not begun fail at once. Hundreds may wait, and each could
  /// otherwise take its whole timeout.
  ///
  /// @param why a temporary problem
  void refuseWaiting(ProblemException why) {
    refusal = why;
  }

  /// How long the next reply may still take; [Long#MAX_VALUE] if no work is under way for it.
  long millisUntilDue() {
    return timed == null || timed.giveUp == null ? Long.MAX_VALUE : clock.millisUntilDue();
  }

  void giveUpIfOverdue() {
    if (millisUntilDue() <= 0) {
      timed.giveUp.run();
    }
  }

  private void time(Entry oldest) {
    timed = oldest;
    long size = 1;
    for (Bytes word : oldest.received.words()) {
      size += word.length() + "$1\r\n\r\n".length();
    }
    clock.turnOf(oldest.arrivedNanos, inbox.bytes() / size);
  }

  /// Sets the clock to the oldest unanswered command. Those that are late are refused here in one
  /// go, because a hundred thousand may wait, and their replies are due soon.
  private void timeOldest() {
    boolean isReported = false;
    for (Entry entry : open) {
      if (entry.reply == null) {
        if (entry != timed) {
          time(entry);
        }
        if (!running.isEmpty() || !(entry.work instanceof CommandWork.OnKey) || !clock.isLate()) {
          return;
        }
        loop.execute(isReported ? () -> end(entry, LATE) : () -> fail(entry, ReplyClock.LATE));
        isReported = true;
      }
    }
  }

  /// Begins what may run now.
  void start() {
    timeOldest();
    Entry first = open.peekFirst();
    if (first != null
        && first.reply == null
        && first.work instanceof CommandWork.Alone(var run)
        && !isAloneRunning) {
      isAloneRunning = true;
      await(
          first,
          first.writes(),
          refusal == null ? run : () -> Uni.createFrom().failure(refusal),
          reply -> end(first, reply),
          failure -> fail(first, failure));
      return;
    }
    for (Entry entry : open) {
      if (running.size() >= (isPerKey && !wasReplyLarge ? Session.KEYS_AT_ONCE : 1)
          || entry != first && (!isPerKey || replyBytes > WINDOW_BYTES)) {
        return;
      }
      if (entry.reply == null
          && entry.work instanceof CommandWork.OnKey(var command)
          && !running.contains(command.key())) {
        run(command.key(), group().orElseGet(() -> sharing(command.key())));
      }
    }
  }

  /// The next commands, if they should run as one transaction.
  private Optional<List<Entry>> group() {
    if (isPerKey
        || open.size() == 1
        || !grouping.isAllowed()
        || System.nanoTime() - groupsFromNanos < 0) {
      return Optional.empty();
    }
    List<Entry> waiting =
        open.stream()
            .filter(entry -> entry.reply == null)
            .takeWhile(entry -> entry.isShared)
            .limit(mostCommands())
            .toList();
    int size = Grouping.sizeOf(waiting.stream().map(Entry::command).toList());
    return size == 0 ? Optional.empty() : Optional.of(waiting.subList(0, size));
  }

  /// The commands for the next operation on a key: either reads or writes. A write stores its
  /// replies with the value, so those of reads could make it too large for a network that blocks
  /// TCP.
  private List<Entry> sharing(Key key) {
    List<Entry> group = new ArrayList<>(1);
    for (Entry entry : open) {
      if (entry.reply != null) {
        continue;
      }
      if (entry.work instanceof CommandWork.OnKey(var command) && command.key().equals(key)) {
        boolean fits =
            group.isEmpty()
                || entry.isShared
                    && command.spec().writes() == group.getFirst().command().spec().writes();
        if (fits) {
          group.add(entry);
        }
        if (!fits || !entry.isShared || group.size() >= mostCommands()) {
          break;
        }
      } else if (!isPerKey) {
        break;
      }
    }
    return group;
  }

  private int mostCommands() {
    return Math.min(grouping.mostCommands(), session.keys().burst());
  }

  private void run(Key key, List<Entry> group) {
    List<AllowedCommand> commands = new ArrayList<>(group.size());
    group.forEach(entry -> commands.add(entry.command()));
    running.add(key);
    grouping.count(1);
    lost = lost != null && session.lacksQuorum(lost) ? lost : null;
    ProblemException known = lost != null && session.lacksQuorum(key) ? noQuorum() : refusal;
    await(
        group.getFirst(),
        group.stream().anyMatch(Entry::writes),
        () ->
            known != null
                ? Uni.createFrom().<List<Reply.Encoded>>failure(known)
                : session.authenticated(() -> ProgramCall.neighbours(session, commands)),
        replies -> {
          running.remove(key);
          grouping.count(-1);
          for (int i = 0; i < replies.size(); i++) {
            end(group.get(i), replies.get(i));
          }
        },
        failure -> {
          running.remove(key);
          grouping.count(-1);
          if (commands.stream().allMatch(each -> each.key().equals(key))) {
            failed(group, failure);
          } else {
            groupFailed(group, failure);
          }
        });
  }

  private static ProblemException noQuorum() {
    return new ProblemException(
        Problem.of(
            ProblemKind.QUORUM_UNAVAILABLE,
            "Too few replicas of the key are left. Nothing was done."));
  }

  /// If nothing was done, and one command or their number may be the cause, each runs by itself.
  private void failed(List<Entry> group, Throwable failure) {
    if (ErrorReplies.is(failure, ProblemKind.QUORUM_UNAVAILABLE)) {
      lost = group.getFirst().command().key();
    }
    boolean isTemporary =
        failure instanceof ProblemException known && known.problem().kind().isTemporary();
    if (group.size() > 1 && ErrorReplies.didNothing(failure) && !isTemporary) {
      group.forEach(entry -> entry.isShared = false);
    } else if (group.size() == 1) {
      fail(group.getFirst(), failure);
    } else {
      SizeReports.failed(session, group.getFirst().received.words(), failure);
      Reply error = ErrorReplies.of(failure);
      group.forEach(entry -> end(entry, error));
    }
  }

  /// Any of the keys may be the cause, so each command runs by itself. If the outcome is unknown,
  /// only the reads behind the last write do. An earlier read could see a later write of the group,
  /// or on another key what some client has done because of that write.
  private void groupFailed(List<Entry> group, Throwable failure) {
    groupsFromNanos = System.nanoTime() + GROUP_PAUSE_NANOS;
    if (ErrorReplies.didNothing(failure)) {
      group.forEach(entry -> entry.isShared = false);
      return;
    }
    Reply error = ErrorReplies.of(failure);
    group.reversed().stream()
        .dropWhile(entry -> !entry.command().spec().writes())
        .forEach(entry -> end(entry, error));
  }

  private void fail(Entry entry, Throwable failure) {
    SizeReports.failed(session, entry.received.words(), failure);
    end(entry, ErrorReplies.of(failure));
  }

  private void end(Entry entry, Reply reply) {
    Reply safe = reply instanceof Reply.Failure error ? failure(entry, error) : reply;
    hasWritten |= entry.writes() && !(reply instanceof Reply.Failure);
    timed = timed == entry ? null : timed;
    entry.reply = ReplyEncoder.encode(safe, session.protocol());
    entry.received.release();
    replyBytes += entry.reply.length;
    wasReplyLarge = entry.reply.length > 4 * WINDOW_BYTES;
    isAloneRunning = false;
  }

  /// The error, with a code that does not make the client repeat other writes of its pipeline.
  private Reply failure(Entry entry, Reply.Failure error) {
    boolean isUnknown = error.text().startsWith("UNKNOWN ");
    if (isUnknown || error.text().startsWith("TRYAGAIN ")) {
      clock.failed();
    }
    hasWritten |= isUnknown;
    return hasWritten || !session.isUnauthenticated() && mayWriteBeside(entry)
        ? ErrorReplies.besideWrite(error, entry.isFirst)
        : error;
  }

  private boolean mayWriteBeside(Entry entry) {
    return !inbox.isEmpty()
        || sentBytes >= PACKET_BYTES && (open.size() > 1 || !entry.isFirst)
        || open.stream().anyMatch(other -> other != entry && other.reply == null && other.writes());
  }

  /// Work is cancelled only when its reply is due. It goes on if its client has left.
  ///
  /// @param writes whether it may change something
  private <T> void await(
      Entry entry,
      boolean writes,
      Supplier<Uni<T>> work,
      Consumer<T> then,
      Consumer<Throwable> otherwise) {
    Uni<T> begun;
    try {
      begun = work.get();
    } catch (RuntimeException refusal) {
      begun = Uni.createFrom().failure(refusal);
    }
    underWay++;
    CompletableFuture<T> result = new CompletableFuture<>();
    Cancellable subscription =
        begun.subscribe().with(result::complete, result::completeExceptionally);
    entry.giveUp =
        () -> {
          entry.giveUp = null;
          subscription.cancel();
          var late = new Outcome.Reason.TimedOut();
          result.completeExceptionally(
              writes ? OutcomeProblems.unknown(late) : OutcomeProblems.readFailed(late));
        };
    var _ =
        result.whenComplete(
            (item, failure) ->
                resume(
                    entry,
                    failure == null ? () -> then.accept(item) : () -> otherwise.accept(failure)));
  }

  private void resume(Entry entry, Runnable step) {
    loop.execute(
        () -> {
          underWay--;
          entry.giveUp = null;
          step.run();
          if (isClosed) {
            close();
          }
        });
  }

  /// Gives back all memory, as soon as nothing is under way.
  void close() {
    isClosed = true;
    if (underWay == 0) {
      open.forEach(entry -> entry.received.release());
      open.clear();
      timed = null;
      session.endTransaction();
      session.subscriptions().clear();
    }
  }
}
