package io.trefoil.cli.lock;

import io.quarkus.runtime.ImageMode;
import io.trefoil.cli.lock.GuardLine.GuardNote;
import io.trefoil.cli.lock.GuardLine.Topic;
import io.trefoil.client.HeldLock;
import java.io.EOFException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs a command below a [CommandGuard], and tells the guard how long the lock is held. If the
/// guard dies or hangs, this process ends the command's processes in its place.
final class GuardedRun {

  /// How long processes may take to stop, as a part of the lock's time. A lock counts as lost a
  /// quarter before its end, so they have ended before another process can take it.
  private static final int STOPS_PER_TTL = 20;

  private static final long STEP_NANOS = Duration.ofMillis(GuardLine.STEP_MILLIS).toNanos();
  private static final int AF_UNIX = 1;
  private static final int SOCK_STREAM = 1;
  private static final int ENOENT = 2;
  private static final int EACCES = 13;

  private static final List<String> SMALL_JAVA =
      List.of(
          "-Xmx32m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          "-XX:-MaxFDLimit",
          "--enable-native-access=ALL-UNNAMED",
          "io.trefoil.cli.Main");

  private final Libc libc = new Libc();
  private final Invocation command;
  private final String program;
  private final Duration stopTimeout;
  private final Duration killAfter;

  /// To be made before this process opens connections, which the command would inherit.
  GuardedRun(List<String> words, Duration ttl, Duration killAfter) {
    this.command = Invocation.inheriting(libc, words);
    this.program = words.getFirst();
    this.stopTimeout = ttl.dividedBy(STOPS_PER_TTL);
    this.killAfter = killAfter;
  }

  /// Runs the command until none of its processes is left, and only then frees the lock.
  ///
  /// @return the command's exit code
  int under(HeldLock held) throws LockFailure, InterruptedException {
    var signals = new SignalRelay(libc);
    var processes = new Descendants(libc);
    int exitCode;
    try {
      exitCode = run(held, signals);
    } finally {
      processes.kill();
      held.close();
    }
    signals.endLike(exitCode);
    return exitCode;
  }

  private int run(HeldLock held, SignalRelay signals) throws LockFailure, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    int[] ends = libc.pair("socketpair", AF_UNIX, SOCK_STREAM, 0);
    Invocation guard = guard(ends[1]);
    int pid = libc.spawn(guard, Libc.SAME_GROUP);
    libc.call("close", ends[1]);
    if (pid < 0) {
      throw notStarted(guard.words().getFirst(), -pid);
    }
    signals.begin();
    var line = new GuardLine(libc, ends[0]);
    line.send(
        command.asCalled().with(LockCommand.FENCING_TOKEN, Long.toString(held.fencingToken())));
    try {
      GuardNote outcome = follow(held, line, signals);
      return switch (outcome.topic()) {
        case ENDED -> (int) outcome.number();
        case NOT_STARTED -> throw notStarted(program, outcome.number());
        default -> throw stopped(causeOfLoss(held));
      };
    } catch (EOFException _) {
      int code = libc.await(pid);
      if (code == Libc.SIGNALLED + Libc.SIGINT || code == Libc.SIGNALLED + Libc.SIGTERM) {
        return code; // It was still starting when its group was told to stop.
      }
      throw stopped("the process that guards the command ended with code " + code);
    }
  }

  private GuardNote follow(HeldLock held, GuardLine line, SignalRelay signals)
      throws EOFException, InterruptedException {
    long toldNanos = System.nanoTime();
    while (held.isHeld()) {
      long untilNanos = System.nanoTime() + held.remaining().toNanos();
      if (untilNanos - toldNanos > STEP_NANOS) {
        toldNanos = untilNanos;
        line.send(Topic.HELD_UNTIL, untilNanos);
      }
      signals.relay(line);
      if (line.isReadable(GuardLine.STEP_MILLIS)) {
        return line.note();
      }
    }
    line.send(Topic.HELD_UNTIL, System.nanoTime());
    return line.isReadable((int) stopTimeout.toMillis())
        ? line.note()
        : new GuardNote(Topic.STOPPED, 0);
  }

  /// This program once more. The caller's options for Java are not meant for it.
  private Invocation guard(int descriptor) {
    List<String> words = new ArrayList<>();
    if (ImageMode.current() != ImageMode.NATIVE_RUN) {
      words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      words.addAll(SMALL_JAVA);
    } else if (Libc.isLinux()) {
      words.add("/proc/self/exe");
    } else {
      words.add(ProcessHandle.current().info().command().orElseThrow());
    }
    words.addAll(
        List.of(
            CommandGuard.ARGUMENT,
            "" + descriptor,
            "" + stopTimeout.toMillis(),
            "" + killAfter.toMillis()));
    return command
        .running(words)
        .withDescriptor(descriptor)
        .with("CLASSPATH", System.getProperty("java.class.path", ""))
        .without("JAVA_TOOL_OPTIONS")
        .without("JDK_JAVA_OPTIONS")
        .without("_JAVA_OPTIONS");
  }

  /// The guard may be quicker than the thread that renews the lock, which knows the cause.
  private static String causeOfLoss(HeldLock held) {
    String usual = "the lock was lost: it was not renewed in time";
    return held.lost().completeOnTimeout(usual, 1, TimeUnit.SECONDS).join();
  }

  private static LockFailure stopped(String cause) {
    return new LockFailure(LockFailure.LOST, cause + "; the command was stopped");
  }

  private static LockFailure notStarted(String program, long error) {
    String cause = error == EACCES ? "permission denied" : "error " + error + " of the system";
    return error == ENOENT
        ? new LockFailure(LockFailure.NOT_FOUND, "cannot run " + program + ": not found")
        : new LockFailure(LockFailure.CANNOT_RUN, "cannot run " + program + ": " + cause);
  }
}
