package io.trefoil.cli.lock;

import io.trefoil.cli.lock.GuardLine.GuardNote;
import io.trefoil.cli.lock.GuardLine.Topic;
import io.trefoil.client.http.Stopwatch;
import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;

/// The process between `trefoil lock` and its command: a dead man's switch (decision 0067). It lets
/// the command's processes run only as long as it is told that the lock is held.
///
/// The command is in the caller's process group, so the terminal treats it as usual. The guard is
/// not, so it outlives what is done to that group.
public final class CommandGuard {

  /// The first argument of a process that is a guard.
  public static final String ARGUMENT = "command-guard";

  /// What the command leaves behind may end by itself in this time, as a `tee` of its output does.
  private static final Duration GRACE = Duration.ofSeconds(1);

  private static final int STAT_ARG_START = 47;
  private static final int ENOEXEC = 8;
  private static final int F_SETFL = 4;
  private static final int F_SETOWN = 8;
  private static final int F_SETSIG = 10;
  private static final int O_ASYNC = 0x2000;

  private final Libc libc = new Libc();
  private final Descendants processes = new Descendants(libc);
  private final int group = libc.call("getpgrp");
  private final GuardLine line;
  private final Duration stopTimeout;
  private final Duration killAfter;
  private long heldUntilNanos = System.nanoTime();
  private Stopwatch sinceTold = new Stopwatch(InstantSource.system());
  private int pid;
  private int exitCode = -1;
  private long endedNanos;
  private boolean areLeftoversTold;

  /// The last signal that the whole group got and that means to stop; 0 for none.
  private long groupSignal;

  private CommandGuard(String... arguments) {
    line = new GuardLine(libc, Integer.parseInt(arguments[1]));
    stopTimeout = Duration.ofMillis(Long.parseLong(arguments[2]));
    killAfter = Duration.ofMillis(Long.parseLong(arguments[3]));
  }

  /// Runs a command until none of its processes is left.
  ///
  /// @param arguments [#ARGUMENT], the descriptor of the [GuardLine], and the milliseconds between
  ///   SIGTERM and SIGKILL: when the lock is lost, and when the command has ended
  public static void run(String... arguments) {
    var guard = new CommandGuard(arguments);
    GuardNote outcome = new GuardNote(Topic.STOPPED, 0);
    try {
      outcome = guard.supervise();
    } catch (EOFException _) {
      // Nobody renews the lock any more.
    } finally {
      guard.processes.stop(guard.stopTimeout);
    }
    guard.line.send(outcome.topic(), outcome.number());
  }

  private GuardNote supervise() throws EOFException {
    rename();
    Invocation command = line.command();
    SignalRelay.handle(_ -> {});
    obey(line.note());
    if (!isHeldAfter(0)) {
      return new GuardNote(Topic.STOPPED, 0);
    }
    if (exitCode < 0) {
      start(command);
    }
    if (pid < 0) {
      return new GuardNote(Topic.NOT_STARTED, -pid);
    }
    while (processes.remain(this::ended)) {
      if (!isHeldAfter(GuardLine.STEP_MILLIS)) {
        return new GuardNote(Topic.STOPPED, 0);
      }
      if (exitCode >= 0) {
        endLeftovers();
      }
    }
    return new GuardNote(isHeldAfter(0) ? Topic.ENDED : Topic.STOPPED, exitCode);
  }

  /// Takes "java" and "trefoil" out of this process's name and arguments, as `setproctitle` does.
  /// Otherwise `pkill -9 -f trefoil` would leave nobody to end the command.
  private void rename() {
    try (Arena arena = Arena.ofConfined()) {
      Files.writeString(Path.of("/proc/self/comm"), ARGUMENT);
      String[] fields = Files.readString(Path.of("/proc/self/stat")).split(" ");
      long start = Long.parseLong(fields[STAT_ARG_START]);
      long size = Long.parseLong(fields[STAT_ARG_START + 1]) - start;
      libc.call("strncpy", start, arena.allocateFrom(ARGUMENT).address(), size);
    } catch (IOException _) {
      // Without the /proc of Linux, it keeps its name.
    }
  }

  private boolean isHeldAfter(int millis) throws EOFException {
    for (int wait = millis; line.isReadable(wait); wait = 0) {
      obey(line.note());
    }
    return System.nanoTime() + sinceTold.missed().toNanos() - heldUntilNanos < 0;
  }

  private void obey(GuardNote note) {
    long number = note.number();
    if (note.topic() == Topic.HELD_UNTIL) {
      heldUntilNanos = number;
      sinceTold = new Stopwatch(InstantSource.system());
    } else if (pid == 0) {
      exitCode = Libc.SIGNALLED + (int) number;
    } else if (note.topic() == Topic.GROUP_SIGNAL) {
      groupSignal = number == Libc.SIGINT || number == Libc.SIGTERM ? number : groupSignal;
      if (exitCode < 0 && libc.call("getpgid", pid) != group) {
        libc.call("kill", pid, number);
      }
    } else if (exitCode < 0) {
      libc.call("kill", pid, number);
    } else {
      processes.all().forEach(each -> libc.call("kill", each.pid(), number));
    }
  }

  /// A group that was founded outside a container has no number in it, and can only be inherited.
  private void start(Invocation command) {
    if (group != Libc.SAME_GROUP) {
      libc.call("setpgid", 0, 0);
    }
    pid = libc.spawn(command, group);
    if (pid == -ENOEXEC) {
      pid = libc.spawn(command.inShell(), group);
    }
    leaveSession();
    if (pid > 0 && Libc.isLinux()) {
      tieCommandToThisProcess();
    }
  }

  /// With a parent in another group of its session, the command's end could bring SIGHUP to the
  /// caller's group. The leader of a group cannot leave, so this process returns for a moment.
  private void leaveSession() {
    if (libc.call("setsid") < 0) {
      libc.call("setpgid", 0, group);
      libc.call("setsid");
    }
  }

  /// For a kill that leaves nobody to act: when one end of this pipe closes, the kernel signals the
  /// owner of the other one.
  private void tieCommandToThisProcess() {
    for (int end : libc.pair("pipe")) {
      libc.call("fcntl", end, F_SETOWN, pid);
      libc.call("fcntl", end, F_SETSIG, Libc.SIGKILL);
      libc.call("fcntl", end, F_SETFL, O_ASYNC);
    }
  }

  private void ended(Libc.Reaped child) {
    if (child.pid() == pid && exitCode < 0) {
      exitCode = child.code();
      endedNanos = System.nanoTime();
    }
  }

  private void endLeftovers() {
    long overdueNanos = System.nanoTime() - endedNanos - GRACE.toNanos();
    if (overdueNanos > 0 && !areLeftoversTold) {
      areLeftoversTold = true;
      processes.all().stream().filter(each -> !isTold(each)).forEach(ProcessHandle::destroy);
    } else if (overdueNanos > killAfter.toNanos()) {
      processes.kill();
    }
  }

  /// Whether a process was told to stop with its group. Many take a second signal as "at once".
  private boolean isTold(ProcessHandle process) {
    if (groupSignal == 0 || libc.call("getpgid", process.pid()) != group) {
      return false;
    }
    try {
      Path status = Path.of("/proc/" + process.pid() + "/status");
      return Files.readAllLines(status, StandardCharsets.ISO_8859_1).stream()
          .filter(each -> each.startsWith("SigIgn:"))
          .map(each -> Long.parseUnsignedLong(each.split("\t")[1], 16))
          .noneMatch(ignored -> (ignored >> groupSignal - 1 & 1) == 1);
    } catch (IOException _) {
      return true;
    }
  }
}
