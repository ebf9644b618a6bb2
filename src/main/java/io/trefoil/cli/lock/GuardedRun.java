package io.trefoil.cli.lock;

import static io.trefoil.cli.lock.CommandGuard.NO_SIGNAL;

import io.trefoil.cli.lock.CommandGuard.Target;
import io.trefoil.client.HeldLock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// One run of a command under a lock. The command gets a session of its own, so that all its
/// children can be found, and a [CommandGuard] stops that session if this process dies or freezes.
/// The lock is freed only after the last process of the session has ended.
final class GuardedRun {

  /// The time between SIGTERM and SIGKILL for a lost lock is the lock's time to live divided by
  /// this. A lock counts as lost a quarter before it expires, so the processes have ended before
  /// another holder can take it.
  private static final int STOPS_PER_TTL = 20;

  /// How often the lock is checked, signals are passed on, and the guard's deadline is renewed.
  private static final Duration STEP = Duration.ofMillis(50);

  /// How long processes that outlive the command, such as a `tee` of its output, may take to end by
  /// themselves.
  private static final Duration GRACE = Duration.ofSeconds(1);

  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

  /// The shell stops itself until the guard continues it, and only then becomes the command. So the
  /// command never runs unguarded, even if this process is killed right after it has started the
  /// shell. If `exec` fails, the shell reports why and exits with 126 or 127.
  private static final String START_SCRIPT = "kill -s STOP $$; exec -- \"$@\"";

  /// The launcher `trefoil` saves each variable that it may change under this prefix. The value is
  /// the whole entry `NAME=value`, or empty if the variable was not set.
  private static final String SAVED = "_TREFOIL_CALLER_";

  private final Sessions sessions;
  private final HeldLock held;
  private final Duration stopTimeout;
  private final Queue<String> signals = CaughtSignals.install();
  private CommandGuard guard;

  /// @param ttl the time to live of the held lock
  GuardedRun(Sessions sessions, HeldLock held, Duration ttl) {
    this.sessions = sessions;
    this.held = held;
    this.stopTimeout = ttl.dividedBy(STOPS_PER_TTL);
  }

  /// Runs the command until none of its processes is left, and then frees the lock.
  ///
  /// @param words the program and its arguments
  /// @param killAfter the time between SIGTERM and SIGKILL for processes that outlive the command
  /// @return the command's exit code, or 128 plus the signal that ended it
  /// @throws LockFailure if the command could not be started, or had to be stopped
  int run(List<String> words, Duration killAfter) throws LockFailure, InterruptedException {
    Process command = null;
    try {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      Sessions.requireRunnable(words.getFirst());
      command = startStopped(words);
      guard = new CommandGuard(sessions, command.pid(), held.remaining(), stopTimeout);
      resume(command);
      while (!command.waitFor(STEP)) {
        relaySignals();
        send(NO_SIGNAL, Target.COMMAND);
      }
      endLeftovers(killAfter);
      return command.exitValue();
    } catch (IOException e) {
      throw new LockFailure(LockFailure.CANNOT_RUN, "cannot run the command: " + e.getMessage());
    } finally {
      // If it is not certain that all processes have ended, the lock is left to expire.
      if (guard == null || guard.stopAll()) {
        held.close();
      }
      if (command != null) {
        command.destroyForcibly(); // The shell is still there if no guard has ever found it.
      }
    }
  }

  private Process startStopped(List<String> words) throws IOException {
    String[] arguments = Stream.concat(Stream.of("trefoil"), words.stream()).toArray(String[]::new);
    ProcessBuilder builder = sessions.bash(START_SCRIPT, arguments).inheritIO();
    restoreCallersVariables(builder.environment());
    builder.environment().put(LockCommand.FENCING_TOKEN, Long.toString(held.fencingToken()));
    return builder.start();
  }

  private static void restoreCallersVariables(Map<String, String> environment) {
    for (String key : List.copyOf(environment.keySet())) {
      if (key.startsWith(SAVED)) {
        String entry = environment.remove(key);
        String name = key.substring(SAVED.length());
        if (entry.isEmpty()) {
          environment.remove(name);
        } else {
          environment.put(name, entry.substring(entry.indexOf('=') + 1));
        }
      }
    }
  }

  /// Continues the shell as soon as it has stopped itself.
  private void resume(Process shell) throws IOException, LockFailure, InterruptedException {
    long start = System.nanoTime();
    while (!send("CONT", Target.STOPPED) && !shell.waitFor(STEP)) {
      if (System.nanoTime() - start > START_TIMEOUT.toNanos()) {
        throw new IOException("the guard does not find it; it needs /proc, grep and cut");
      }
    }
  }

  private void endLeftovers(Duration killAfter) throws LockFailure, InterruptedException {
    if (!allEndWithin(GRACE)) {
      send("TERM", Target.ALL);
      if (!allEndWithin(killAfter)) {
        send("KILL", Target.ALL);
      }
    }
  }

  private boolean allEndWithin(Duration timeout) throws LockFailure, InterruptedException {
    long start = System.nanoTime();
    while (send(NO_SIGNAL, Target.ALL)) {
      if (System.nanoTime() - start >= timeout.toNanos()) {
        return false;
      }
      relaySignals();
      Thread.sleep(STEP);
    }
    return true;
  }

  /// The terminal sends Ctrl-C only to this process, because the command is in another session.
  /// SIGINT therefore goes on to the command's whole group, as it would from the terminal.
  private void relaySignals() throws LockFailure {
    for (String signal = signals.poll(); signal != null; signal = signals.poll()) {
      send(signal, signal.equals("INT") ? Target.GROUP : Target.COMMAND);
    }
  }

  /// Every request also tells the guard how much longer the lock is held.
  ///
  /// @return whether the target has any process
  /// @throws LockFailure if the lock is lost, or the guard has ended
  private boolean send(String signal, Target target) throws LockFailure {
    Duration left = held.remaining();
    String cause = "the lock was lost: it was not renewed in time";
    if (left.isPositive()) {
      try {
        return guard.send(signal, target, left);
      } catch (IOException _) {
        cause = "the process that guards the command has ended";
      }
    }
    // Stop first: the thread that renews the lock may need a moment to report the exact cause.
    guard.stopAll();
    cause = held.lost().completeOnTimeout(cause, 1, TimeUnit.SECONDS).join();
    throw new LockFailure(LockFailure.LOST, cause + "; the command was stopped");
  }
}
