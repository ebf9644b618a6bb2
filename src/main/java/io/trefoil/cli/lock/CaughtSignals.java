package io.trefoil.cli.lock;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Catches the signals that `trefoil lock` passes on to its command.
final class CaughtSignals {

  private static final List<String> NAMES = List.of("HUP", "INT", "TERM", "USR1", "ALRM");

  private CaughtSignals() {}

  /// From now on these signals no longer end this process. Their names, such as `TERM`, are added
  /// to the returned queue instead. A signal that `nohup` or a shell has set to be ignored stays
  /// so.
  ///
  /// This uses reflection because the compiler's warning about `sun.misc.Signal` cannot be
  /// suppressed.
  static Queue<String> install() {
    Queue<String> caught = new ConcurrentLinkedQueue<>();
    try {
      Class<?> signals = Class.forName("sun.misc.Signal");
      Class<?> handlers = Class.forName("sun.misc.SignalHandler");
      for (String name : NAMES) {
        Object signal = signals.getConstructor(String.class).newInstance(name);
        InvocationHandler call =
            (_, _, _) -> {
              caught.add(name);
              return null;
            };
        Object proxy =
            Proxy.newProxyInstance(
                CaughtSignals.class.getClassLoader(), new Class<?>[] {handlers}, call);
        signals.getMethod("handle", signals, handlers).invoke(null, signal, proxy);
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this Java cannot handle signals", e);
    }
    return caught;
  }
}
