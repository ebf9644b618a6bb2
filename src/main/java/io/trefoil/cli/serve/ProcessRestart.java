package io.trefoil.cli.serve;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Restarts this process in place with more options, by `execv`. The process keeps its id and its
/// standard streams, so a supervisor such as systemd does not notice the restart.
///
/// The native executable can call a C function only if `reachability-metadata.json` lists the
/// function's signature under `downcalls` (`ProcessRestartTest`).
final class ProcessRestart {

  private ProcessRestart() {}

  /// The arguments of this process, without the path of `java` or of the native executable.
  static List<String> arguments() {
    try {
      String[] words = Files.readString(Path.of("/proc/self/cmdline")).split("\0", -1);
      return List.of(words).subList(1, words.length - 1);
    } catch (IOException _) {
      return List.of(ProcessHandle.current().info().arguments().orElseThrow());
    }
  }

  /// Restarts this process. Returns only if the operating system refuses.
  ///
  /// @param options are inserted before the present arguments
  /// @param variables are added to the environment, unless they are already set
  static void with(List<String> options, Map<String, String> variables) {
    List<String> words = new ArrayList<>();
    words.add(ProcessHandle.current().info().command().orElseThrow());
    words.addAll(options);
    words.addAll(arguments());
    try (Arena arena = Arena.ofConfined()) {
      MethodHandle setenv = link("setenv");
      for (String name : variables.keySet()) {
        MemorySegment value = arena.allocateFrom(variables.get(name));
        int _ = (int) setenv.invokeExact(arena.allocateFrom(name), value, 0);
      }
      closeRuntimeFilesOnExec();
      MemorySegment argv = arena.allocate(ADDRESS, words.size() + 1L); // Ends with NULL.
      for (int i = 0; i < words.size(); i++) {
        argv.setAtIndex(ADDRESS, i, arena.allocateFrom(words.get(i)));
      }
      int _ = (int) link("execv").invokeExact(arena.allocateFrom(words.getFirst()), argv);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot call the C library", e);
    }
  }

  /// The C functions that this class calls, by name.
  static Map<String, FunctionDescriptor> signatures() {
    return Map.of(
        "setenv", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_INT),
        "ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG),
        "execv", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));
  }

  /// Java does not mark its own files as close-on-exec. Its jars would stay open for ever, and an
  /// agent such as a debugger could not bind its port a second time.
  private static void closeRuntimeFilesOnExec() throws Throwable {
    long fioclex = System.getProperty("os.name").equals("Linux") ? 0x5451 : 0x20006601;
    MethodHandle ioctl = link("ioctl");
    String[] open = new File("/dev/fd").list();
    for (String name : open == null ? new String[0] : open) {
      int descriptor = Integer.parseInt(name);
      if (descriptor > 2 && !isFromCaller(descriptor)) {
        int _ = (int) ioctl.invokeExact(descriptor, fioclex);
      }
    }
  }

  /// A setting may name a file that the caller passed, such as `/dev/fd/3`. Only Linux shows what a
  /// descriptor refers to; elsewhere all of them are closed.
  private static boolean isFromCaller(int descriptor) {
    try {
      Path target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor));
      return !target.toString().matches("socket:.*|.*\\.jar|.*/lib/modules");
    } catch (IOException _) {
      return false;
    }
  }

  @SuppressWarnings("restricted")
  private static MethodHandle link(String name) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signatures().get(name));
  }
}
