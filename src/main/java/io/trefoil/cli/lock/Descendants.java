package io.trefoil.cli.lock;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// The processes that this one starts from now on, and all that they start.
///
/// On Linux this process becomes a subreaper: it adopts every orphan among them, so none gets away
/// by `setsid` or by forking twice. Elsewhere it remembers those that it has seen.
final class Descendants {

  private static final int PR_SET_CHILD_SUBREAPER = 36;
  private static final Duration PAUSE = Duration.ofMillis(5);

  private final Libc libc;
  private final boolean adopts;
  private final Set<ProcessHandle> seen = new LinkedHashSet<>();

  /// A shell may leave children to the program that it becomes, as for `> >(tee log)`.
  private final List<ProcessHandle> earlier = ProcessHandle.current().children().toList();

  Descendants(Libc libc) {
    this.libc = libc;
    this.adopts = Libc.isLinux() && libc.call("prctl", PR_SET_CHILD_SUBREAPER, 1) == 0;
  }

  /// Those that exist now, parents first.
  List<ProcessHandle> all() {
    seen.addAll(ProcessHandle.current().descendants().toList());
    earlier.stream().flatMap(ProcessHandle::descendants).forEach(seen::remove);
    seen.removeIf(each -> earlier.contains(each) || !each.isAlive());
    return List.copyOf(seen);
  }

  /// Collects the children that have ended, and tells whether any process is left. A list of
  /// processes can miss one that is forking; the kernel's word that there is no child cannot.
  boolean remain(Consumer<Libc.Reaped> ended) {
    Libc.Reaped child = libc.reap();
    for (; child.pid() > 0; child = libc.reap()) {
      ended.accept(child);
    }
    boolean isAnySeen = !(adopts && earlier.isEmpty()) && !all().isEmpty();
    return isAnySeen || earlier.isEmpty() && child.pid() == 0;
  }

  /// Sends SIGTERM to all, and kills those that are left after `stopTimeout`.
  void stop(Duration stopTimeout) {
    long end = System.nanoTime() + stopTimeout.toNanos();
    all().forEach(ProcessHandle::destroy);
    while (remain(_ -> {}) && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(PAUSE.toNanos());
    }
    kill();
  }

  /// Kills all, and returns when none is left.
  void kill() {
    while (remain(_ -> {})) {
      all().forEach(ProcessHandle::destroyForcibly);
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }
}
