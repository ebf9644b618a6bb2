package io.trefoil.cli.lock;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The C library of Linux or macOS, for what Java's processes lack: groups, descriptors, signals.
///
/// On these systems the first six integers or pointers of a call lie in registers, and a function
/// ignores those that it does not take. So one shape serves all calls, and the native executable
/// needs only that one (reachability-metadata.json). Variable arguments work only on Linux.
final class Libc {

  static final int SIGINT = 2;
  static final int SIGQUIT = 3;
  static final int SIGKILL = 9;
  static final int SIGTERM = 15;

  /// A process that a signal has ended has this exit code plus the signal's number, as in a shell.
  static final int SIGNALLED = 128;

  /// For [#spawn]: the process group of this process.
  static final int SAME_GROUP = 0;

  private static final int POSIX_SPAWN_SETPGROUP = 2;
  private static final int POSIX_SPAWN_SETSIGMASK = 8;
  private static final int WNOHANG = 1;

  /// More than any of the library's opaque structures has.
  private static final int STRUCTURE_LONGS = 128;

  private final Map<String, MemorySegment> functions = new ConcurrentHashMap<>();

  @SuppressWarnings("restricted")
  private final MethodHandle downcall =
      Linker.nativeLinker()
          .downcallHandle(
              FunctionDescriptor.of(
                  JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));

  /// What `waitpid` has found.
  ///
  /// @param pid the child that has ended; 0 if none has, and -1 if there are no children
  /// @param code its exit code
  record Reaped(int pid, int code) {}

  static boolean isLinux() {
    return System.getProperty("os.name").equals("Linux");
  }

  /// Calls a function with up to six integers or addresses.
  int call(String name, long... arguments) {
    MemorySegment function =
        functions.computeIfAbsent(name, Linker.nativeLinker().defaultLookup()::findOrThrow);
    long[] all = Arrays.copyOf(arguments, 6);
    try {
      return (int) downcall.invokeExact(function, all[0], all[1], all[2], all[3], all[4], all[5]);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot call " + name, e);
    }
  }

  /// Calls a function whose last argument receives two descriptors, and returns them.
  int[] pair(String name, long... arguments) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment pair = arena.allocate(JAVA_INT, 2);
      long[] all = Arrays.copyOf(arguments, arguments.length + 1);
      all[arguments.length] = pair.address();
      if (call(name, all) != 0) {
        throw new IllegalStateException(name + " failed: too many open files");
      }
      return pair.toArray(JAVA_INT);
    }
  }

  /// Starts a program from the `PATH`, with no signal blocked.
  ///
  /// @return its process id, or minus the number of the error
  int spawn(Invocation invocation, int group) {
    passOnly(invocation);
    try (Arena arena = Arena.ofConfined()) {
      long attributes = arena.allocate(JAVA_LONG, STRUCTURE_LONGS).address();
      long noSignals = arena.allocate(JAVA_LONG, STRUCTURE_LONGS).address();
      int flags = POSIX_SPAWN_SETSIGMASK | (group == SAME_GROUP ? 0 : POSIX_SPAWN_SETPGROUP);
      call("posix_spawnattr_init", attributes);
      call("posix_spawnattr_setsigmask", attributes, noSignals);
      call("posix_spawnattr_setpgroup", attributes, group);
      call("posix_spawnattr_setflags", attributes, flags);
      MemorySegment pid = arena.allocate(JAVA_INT);
      long program = arena.allocateFrom(invocation.words().getFirst(), ISO_8859_1).address();
      long words = strings(arena, invocation.words());
      long environment = strings(arena, invocation.environment());
      int error = call("posix_spawnp", pid.address(), program, 0, attributes, words, environment);
      call("posix_spawnattr_destroy", attributes);
      return error == 0 ? pid.get(JAVA_INT, 0) : -error;
    }
  }

  /// Replaces the program of this process. Returns only if that fails.
  void exec(Invocation invocation) {
    passOnly(invocation);
    try (Arena arena = Arena.ofConfined()) {
      long program = arena.allocateFrom(invocation.words().getFirst(), ISO_8859_1).address();
      call(
          "execve",
          program,
          strings(arena, invocation.words()),
          strings(arena, invocation.environment()));
    }
  }

  private void passOnly(Invocation invocation) {
    int closeOnExec = isLinux() ? 0x5451 : 0x20006601;
    for (int descriptor : Invocation.openDescriptors()) {
      if (!invocation.descriptors().contains(descriptor)) {
        call("ioctl", descriptor, closeOnExec);
      }
    }
  }

  /// Collects any child that has ended, without waiting.
  Reaped reap() {
    return waitpid(-1, WNOHANG);
  }

  /// Waits for a child, and returns its exit code.
  int await(int pid) {
    return waitpid(pid, 0).code();
  }

  private Reaped waitpid(int pid, int options) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment result = arena.allocate(JAVA_INT);
      int found = call("waitpid", pid, result.address(), options);
      int status = result.get(JAVA_INT, 0);
      int signal = status & 0x7f;
      return new Reaped(found, signal == 0 ? status >> 8 & 0xff : SIGNALLED + signal);
    }
  }

  private static long strings(Arena arena, List<String> strings) {
    MemorySegment array = arena.allocate(ADDRESS, strings.size() + 1L);
    for (int i = 0; i < strings.size(); i++) {
      array.setAtIndex(ADDRESS, i, arena.allocateFrom(strings.get(i), ISO_8859_1));
    }
    return array.address();
  }
}
