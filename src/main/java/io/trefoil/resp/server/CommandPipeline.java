package io.trefoil.resp.server;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Outcome;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.Reply;
import io.trefoil.redis.ReplyEncoder;
import io.trefoil.resp.AllowedCommand;
import io.trefoil.resp.ErrorReplies;
import io.trefoil.resp.ProgramCall;
import io.trefoil.resp.ReplyClock;
import io.trefoil.resp.RespTransaction;
import io.trefoil.resp.Session;
import io.trefoil.resp.SizeReports;
import io.trefoil.resp.codec.ReceivedCommand;
import io.trefoil.resp.server.PendingCommand.State;
import io.trefoil.runtime.settings.RespSettings;
import io.trefoil.service.problem.OutcomeProblems;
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
/// it has ended. Neighbours that publish are sent without waiting for each other.
///
/// Each reply is given when the [ReplyClock] says that it is due, even if its work has not ended.
final class CommandPipeline {

  /// No more commands are taken while the open ones have so much memory: some hundred small ones.
  private static final int WINDOW_BYTES = 32 << 10;

  /// After a group has failed, the connection forms none for this long. The next would probably
  /// fail too.
  private static final long GROUP_PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

  /// It is the same in both versions of RESP.
  private static final byte[] BEHIND_FAILURE =
      ReplyEncoder.encode(ErrorReplies.of(ReplyClock.BEHIND_FAILURE), 2);

  /// How far the commands have come that the client has sent since it last had all its replies.
  private enum Phase {
    /// None has written.
    READING,
    /// One has written, so the client must get no cause to repeat them.
    WRITING,
    /// One has [failed][State#FAILED]. The others that need the cluster get `NOTDONE` at once. So
    /// none overtakes a failed write, and an outage costs them one timeout together.
    REFUSING,
    /// The connection has ended. Its memory is given back as soon as nothing is under way.
    CLOSED
  }

  private final Session session;
  private final PortCommands table;
  private final Grouping grouping;
  private final ReplyClock clock;
  private final Executor loop;
  private final boolean isPerKey;
  private final Deque<PendingCommand> open = new ArrayDeque<>(2);
  private final List<Key> running = new ArrayList<>();

  private Phase phase = Phase.READING;

  /// The command whose time the clock shows.
  private PendingCommand timed;

  private boolean wasReplyLarge;
  private int underWay;
  private int bytes;
  private int uncountedBytes;
  private long replyBytes;
  private long groupsFromNanos = System.nanoTime();

  /// @param loop runs a step on the connection's thread, and then lets the connection go on
  CommandPipeline(Session session, PortCommands table, Grouping grouping, Executor loop) {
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
    PendingCommand last = open.peekLast();
    return last == null
        || bytes < WINDOW_BYTES
            && switch (last.state) {
              case PREPARING, FAILED -> false;
              case WAITING, RUNNING -> !(last.work instanceof CommandWork.Alone);
              case ANSWERED -> true;
            };
  }

  /// Whether it is too late even to refuse commands that arrived at this time.
  boolean isTooLate(long arrivedNanos) {
    return phase == Phase.REFUSING && clock.isAboutToRepeat(arrivedNanos);
  }

  /// Whether the memory of a command counts as an upload.
  boolean hasLargeCommand() {
    return bytes > uncountedBytes;
  }

  /// The memory of its commands that are too small to count as uploads.
  int uncountedBytes() {
    return uncountedBytes;
  }

  /// The size of the replies that wait for earlier ones.
  long replyBytes() {
    return replyBytes;
  }

  /// The client has got all its replies, and sends again.
  void begin() {
    phase = Phase.READING;
    clock.pipelineBegins();
  }

  void add(ReceivedCommand received, long arrivedNanos) {
    var entry = new PendingCommand(received, arrivedNanos);
    open.add(entry);
    bytes += received.bytes();
    uncountedBytes += received.uncountedBytes();
    if (phase == Phase.REFUSING && table.isOfProgram(session, received)) {
      // The clock would refuse it too, but too slowly for a hundred thousand commands.
      loop.execute(() -> end(entry, State.ANSWERED, BEHIND_FAILURE));
      return;
    }
    if (timed == null) {
      time(entry);
    }
    await(
        entry,
        false,
        () -> table.prepare(session, received),
        work -> {
          entry.state = State.WAITING;
          entry.work = work;
          entry.mayShare =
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
    while (!open.isEmpty() && open.getFirst().hasEnded()) {
      PendingCommand done = open.remove();
      forget(done);
      replyBytes -= done.reply.length;
      outbox.add(done.reply);
      if (done.state == State.FAILED) {
        phase = Phase.REFUSING;
        clock.pipelineFailed();
      }
    }
  }

  /// Drops the last commands, as far as they have not begun. Returns whether there were any.
  boolean dropWaiting() {
    int count = open.size();
    while (!open.isEmpty() && open.getLast().state == State.WAITING) {
      PendingCommand last = open.removeLast();
      last.received.release();
      forget(last);
    }
    return open.size() < count;
  }

  private void forget(PendingCommand entry) {
    bytes -= entry.received.bytes();
    uncountedBytes -= entry.received.uncountedBytes();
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

  private void time(PendingCommand oldest) {
    timed = oldest;
    clock.turnOf(oldest.arrivedNanos);
  }

  /// Begins what may run now.
  void start() {
    PendingCommand first = open.peekFirst();
    if (first == null || first.hasEnded()) {
      return; // Its reply is handed over first, because that may change the phase.
    }
    if (first != timed) {
      time(first);
    }
    if (first.state == State.WAITING && first.work instanceof CommandWork.Alone alone) {
      run(first, alone.writes(), alone.run());
    } else if (first.work instanceof CommandWork.Publish) {
      startMessages();
    } else {
      startOnKeys(first);
    }
  }

  private void run(PendingCommand entry, boolean writes, Supplier<Uni<Reply>> work) {
    entry.state = State.RUNNING;
    await(entry, writes, work, reply -> answer(entry, reply), why -> fail(entry, why));
  }

  private void startMessages() {
    for (PendingCommand entry : open) {
      if (!(entry.work instanceof CommandWork.Publish(var send)) || entry.state == State.FAILED) {
        return;
      }
      if (entry.state == State.WAITING) {
        run(entry, true, send);
      }
    }
  }

  private void startOnKeys(PendingCommand first) {
    for (PendingCommand entry : open) {
      if (running.size() >= (isPerKey && !wasReplyLarge ? Session.KEYS_AT_ONCE : 1)
          || entry.state == State.FAILED
          || entry.work instanceof CommandWork.Publish
          || entry != first && (!isPerKey || replyBytes > WINDOW_BYTES || clock.isLate())) {
        return;
      }
      if (entry.state == State.WAITING
          && entry.work instanceof CommandWork.OnKey(var command)
          && !running.contains(command.key())) {
        run(command.key(), group().orElseGet(() -> sharing(command.key())));
      }
    }
  }

  /// The next commands, if they should run as one transaction.
  private Optional<List<PendingCommand>> group() {
    if (isPerKey
        || open.size() == 1
        || !grouping.isAllowed()
        || System.nanoTime() - groupsFromNanos < 0) {
      return Optional.empty();
    }
    List<PendingCommand> waiting =
        open.stream()
            .filter(entry -> !entry.hasEnded())
            .takeWhile(entry -> entry.mayShare)
            .limit(mostCommands())
            .toList();
    int size = Grouping.sizeOf(waiting.stream().map(PendingCommand::command).toList());
    return size == 0 ? Optional.empty() : Optional.of(waiting.subList(0, size));
  }

  /// The commands for the next operation on a key: either reads or writes. A write stores its
  /// replies with the value, so those of reads could make it too large for a network that blocks
  /// TCP.
  private List<PendingCommand> sharing(Key key) {
    List<PendingCommand> group = new ArrayList<>(1);
    for (PendingCommand entry : open) {
      if (entry.hasEnded()) {
        continue;
      }
      if (entry.work instanceof CommandWork.OnKey(var command) && command.key().equals(key)) {
        boolean fits =
            group.isEmpty() || entry.mayShare && entry.writes() == group.getFirst().writes();
        if (fits) {
          group.add(entry);
        }
        if (!fits || !entry.mayShare || group.size() >= mostCommands()) {
          break;
        }
      } else if (!isPerKey || entry.work instanceof CommandWork.Publish) {
        break;
      }
    }
    return group;
  }

  private int mostCommands() {
    return Math.min(grouping.mostCommands(), session.keys().burst());
  }

  private void run(Key key, List<PendingCommand> group) {
    List<AllowedCommand> commands = new ArrayList<>(group.size());
    for (PendingCommand entry : group) {
      commands.add(entry.command());
      entry.state = State.RUNNING;
    }
    running.add(key);
    grouping.count(1);
    await(
        group.getFirst(),
        group.stream().anyMatch(PendingCommand::writes),
        () -> session.authenticated(() -> ProgramCall.neighbours(session, commands)),
        replies -> {
          stopped(key, group);
          for (int i = 0; i < replies.size(); i++) {
            answer(group.get(i), replies.get(i));
          }
        },
        failure -> {
          stopped(key, group);
          if (commands.stream().allMatch(each -> each.key().equals(key))) {
            failed(group, failure);
          } else {
            groupFailed(group, failure);
          }
        });
  }

  /// Commands that get no reply from this operation wait for another.
  private void stopped(Key key, List<PendingCommand> group) {
    running.remove(key);
    grouping.count(-1);
    group.forEach(entry -> entry.state = State.WAITING);
  }

  /// If nothing was done, and one command or their number may be the cause, each runs by itself.
  private void failed(List<PendingCommand> group, Throwable failure) {
    if (group.size() > 1 && !isPassing(failure)) {
      group.forEach(entry -> entry.mayShare = false);
    } else {
      SizeReports.failed(session, group.getFirst().received.words(), failure);
      fail(group, failure);
    }
  }

  /// Any of the keys may be the cause, so each command runs by itself. If the outcome is unknown,
  /// that is the reply up to the last write.
  private void groupFailed(List<PendingCommand> group, Throwable failure) {
    groupsFromNanos = System.nanoTime() + GROUP_PAUSE_NANOS;
    if (ErrorReplies.didNothing(failure)) {
      group.forEach(entry -> entry.mayShare = false);
      timed = null; // The client has asked for no group, so its command gets a new turn.
    } else {
      fail(group.reversed().stream().dropWhile(entry -> !entry.writes()).toList(), failure);
    }
  }

  /// Whether the reply is `NOTDONE` or `UNKNOWN`.
  private static boolean isPassing(Throwable failure) {
    return ErrorReplies.isTemporary(failure) || !ErrorReplies.didNothing(failure);
  }

  private void fail(PendingCommand entry, Throwable failure) {
    SizeReports.failed(session, entry.received.words(), failure);
    fail(List.of(entry), failure);
  }

  private void fail(List<PendingCommand> entries, Throwable failure) {
    Reply error =
        ErrorReplies.of(phase == Phase.READING ? failure : ErrorReplies.withoutNoAuth(failure));
    byte[] reply = ReplyEncoder.encode(error, session.protocol());
    entries.forEach(entry -> end(entry, isPassing(failure) ? State.FAILED : State.ANSWERED, reply));
  }

  private void answer(PendingCommand entry, Reply reply) {
    end(entry, State.ANSWERED, ReplyEncoder.encode(reply, session.protocol()));
  }

  private void end(PendingCommand entry, State state, byte[] reply) {
    timed = timed == entry ? null : timed;
    entry.state = state;
    entry.reply = reply;
    entry.received.release();
    replyBytes += reply.length;
    wasReplyLarge = reply.length > 4 * WINDOW_BYTES;
  }

  /// Work is cancelled only when its reply is due. It goes on if its client has left.
  ///
  /// @param writes whether it may change something
  private <T> void await(
      PendingCommand entry,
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
                    () -> {
                      if (failure != null) {
                        otherwise.accept(failure);
                        return;
                      }
                      phase = writes && phase == Phase.READING ? Phase.WRITING : phase;
                      then.accept(item);
                    }));
  }

  private void resume(PendingCommand entry, Runnable step) {
    loop.execute(
        () -> {
          underWay--;
          entry.giveUp = null;
          step.run();
          if (phase == Phase.CLOSED) {
            close();
          }
        });
  }

  /// Gives back all memory, as soon as nothing is under way.
  void close() {
    phase = Phase.CLOSED;
    if (underWay == 0) {
      open.forEach(entry -> entry.received.release());
      open.clear();
      timed = null;
      session.endTransaction();
      session.subscriptions().clear();
    }
  }
}
