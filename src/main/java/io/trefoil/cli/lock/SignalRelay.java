package io.trefoil.cli.lock;

import io.trefoil.cli.lock.GuardLine.Topic;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntConsumer;

/// Passes signals on, so that the command gets each one once.
///
/// A signal to the whole process group, such as Ctrl-C, has reached the command already. No system
/// tells a process whether a signal was for it alone. So an idle `cat` in the group is a witness:
/// if it has died of the signal, that went to all.
final class SignalRelay {

  private static final List<String> PASSED = List.of("HUP", "INT", "TERM", "USR1", "ALRM");
  private static final int SIG_DFL = 0;
  private static final int SIG_IGN = 1;

  private final Libc libc;
  private final Queue<Integer> caught = new ConcurrentLinkedQueue<>();
  private Process witness;
  private boolean isInterrupted;

  /// From now on, these signals do not end this process.
  SignalRelay(Libc libc) {
    this.libc = libc;
    handle(caught::add);
  }

  /// Starts the witness. Both ignore SIGQUIT, for which Java would print its threads. To be called
  /// after the guard was started, which must not inherit that.
  void begin() {
    libc.call("signal", Libc.SIGQUIT, SIG_IGN);
    witness = newWitness();
  }

  /// Tells the guard of the signals since the last call.
  void relay(GuardLine line) throws InterruptedException {
    for (Integer signal = caught.poll(); signal != null; signal = caught.poll()) {
      Process asked = witness;
      witness = newWitness();
      isInterrupted |= signal == Libc.SIGINT;
      line.send(hasDiedOf(asked, signal) ? Topic.GROUP_SIGNAL : Topic.SIGNAL, signal);
    }
  }

  /// If Ctrl-C has ended the command, it ends this process, too. Only then does a calling script
  /// stop; after the exit code 130 it would go on.
  void endLike(int exitCode) {
    if (exitCode == Libc.SIGNALLED + Libc.SIGINT
        && (isInterrupted || caught.contains(Libc.SIGINT))) {
      libc.call("signal", Libc.SIGINT, SIG_DFL);
      libc.call("kill", ProcessHandle.current().pid(), Libc.SIGINT);
    }
  }

  /// Gives the numbers of arriving signals to a handler. One that `nohup` or a shell has set to be
  /// ignored stays so. This is reflection because the compiler's warning about `sun.misc.Signal`
  /// cannot be switched off.
  static void handle(IntConsumer handler) {
    try {
      Class<?> signals = Class.forName("sun.misc.Signal");
      Class<?> handlers = Class.forName("sun.misc.SignalHandler");
      for (String name : PASSED) {
        Object signal = signals.getConstructor(String.class).newInstance(name);
        int number = (int) signals.getMethod("getNumber").invoke(signal);
        InvocationHandler call =
            (_, _, _) -> {
              handler.accept(number);
              return null;
            };
        Object proxy =
            Proxy.newProxyInstance(
                SignalRelay.class.getClassLoader(), new Class<?>[] {handlers}, call);
        signals.getMethod("handle", signals, handlers).invoke(null, signal, proxy);
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this Java cannot handle signals", e);
    }
  }

  /// It reads a pipe, and so ends with this process. Null if the system has no `cat`.
  private static Process newWitness() {
    try {
      return new ProcessBuilder("/bin/cat").start();
    } catch (IOException _) {
      return null;
    }
  }

  private static boolean hasDiedOf(Process witness, int signal) throws InterruptedException {
    return witness != null && witness.destroyForcibly().waitFor() == Libc.SIGNALLED + signal;
  }
}
