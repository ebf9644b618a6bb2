package io.trefoil.cli.lock;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.EOFException;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;

/// A small shell process that stops the command when `trefoil lock` can no longer do so: a dead
/// man's switch. It runs in a session of its own, so signals to the caller's process group do not
/// reach it.
///
/// The guard reads requests from a pipe. Each request is a line `SECONDS SIGNAL TARGET`: send this
/// signal, and wait at most so many seconds for the next request. If the pipe closes (`trefoil
/// lock` has finished or was killed) or no request comes in time (it is frozen), the guard sends
/// SIGTERM to all processes of the command's session, then SIGKILL, and exits when none is left.
final class CommandGuard {

  /// The signal that only tests whether a process exists.
  static final String NO_SIGNAL = "0";

  /// Whom a signal is for. Each constant is a case in [#SCRIPT].
  enum Target {
    /// The command itself.
    COMMAND,
    /// The command's process group, to which a terminal would send Ctrl-C.
    GROUP,
    /// The processes of the command's session that SIGSTOP has stopped.
    STOPPED,
    /// All processes of the command's session, except zombies.
    ALL
  }

  /// - `processes` lists the session's processes whose state matches a pattern. `kill` alone would
  ///   miss children in a process group of their own, such as those of `timeout`. It would also
  ///   count zombies, which stay for ever in a container without an init process. macOS has no
  ///   `/proc`, and there only the process group is listed.
  /// - A listing can miss a process that is forking, so the whole group also gets SIGKILL.
  /// - SIGPIPE is ignored because the reader of an answer may just have been killed.
  /// - Bash 3, which macOS has, waits only for whole seconds.
  private static final String SCRIPT =
      """
      session=$1 left=$2 stop_timeout=$3
      trap '' HUP INT TERM PIPE
      processes() {
        if [ -r /proc/self/stat ]; then
          grep -lsE "[)] $1 [0-9]+ [0-9]+ $session " /proc/[0-9]*/stat | cut -d / -f 3
        else
          ps -A -o pid= -o pgid= -o stat= | awk "\\$2 == $session && \\$3 ~ /^$1/ { print \\$1 }"
        fi
      }
      signal_each() {
        pids=$(processes "$2")
        [ -n "$pids" ] && { kill -s "$1" $pids || true; }
      }

      while ((BASH_VERSINFO > 3)) || left=${left%.*}; read -r -t "$left" left signal target; do
        case $target in
          COMMAND) kill -s "$signal" "$session" ;;
          GROUP) kill -s "$signal" -- "-$session" ;;
          STOPPED) signal_each "$signal" T ;;
          ALL) signal_each "$signal" '[^Z]' ;;
        esac
        printf $?
      done

      if signal_each TERM '[^Z]'; then
        sleep "$stop_timeout" &
        while kill -s 0 $! && signal_each 0 '[^Z]'; do sleep 0.02; done
        kill -s KILL $!
        wait
      fi
      while kill -s KILL -- "-$session"; signal_each KILL '[^Z]'; do sleep 0.02; done
      exit 0
      """;

  private final Sessions sessions;
  private final long session;
  private final Process process;

  /// Starts a guard.
  ///
  /// @param session the command's process id, which is also the id of its session
  /// @param left how long the guard waits for the first request
  /// @param stopTimeout the time between SIGTERM and SIGKILL when the guard stops the command
  CommandGuard(Sessions sessions, long session, Duration left, Duration stopTimeout)
      throws IOException {
    this.sessions = sessions;
    this.session = session;
    // The script is passed in the environment, so that `ps` shows a short line.
    ProcessBuilder builder =
        sessions.bash(
            "eval \"$SCRIPT\"", "command-guard", "" + session, seconds(left), seconds(stopTimeout));
    builder.environment().clear();
    builder.environment().putAll(Map.of("SCRIPT", SCRIPT, "PATH", Sessions.searchPath()));
    this.process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
  }

  /// Sends a signal through the guard, and sets the guard's deadline.
  ///
  /// @param signal a name without `SIG`, or [#NO_SIGNAL]
  /// @param left how long the guard waits for the next request before it stops the command
  /// @return whether the target has any process
  /// @throws IOException if the guard has exited, because its deadline passed or it was killed
  boolean send(String signal, Target target, Duration left) throws IOException {
    String request = seconds(left) + " " + signal + " " + target + "\n";
    process.getOutputStream().write(request.getBytes(US_ASCII));
    process.getOutputStream().flush();
    int status = process.getInputStream().read();
    if (status < 0) {
      throw new EOFException("the process that guards the command has ended");
    }
    return status == '0';
  }

  /// Stops all processes of the command, and waits for that even on an interrupted thread. If
  /// somebody has killed this guard, a second guard kills the processes at once.
  ///
  /// @return whether it is certain that no process is left
  boolean stopAll() {
    try {
      return finish()
          || new CommandGuard(sessions, session, Duration.ofSeconds(1), Duration.ZERO).finish();
    } catch (IOException _) {
      return false;
    }
  }

  private boolean finish() {
    try {
      process.getOutputStream().close();
    } catch (IOException _) {
      // The guard has exited already. Its exit code says whether it did its work.
    }
    return process.onExit().join().exitValue() == 0;
  }

  private static String seconds(Duration duration) {
    return BigDecimal.valueOf(duration.toMillis(), 3).toPlainString();
  }
}
