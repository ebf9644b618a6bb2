package io.trefoil.cli;

import io.quarkus.runtime.configuration.MemorySizeConverter;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.graalvm.nativeimage.RuntimeOptions;
import org.graalvm.nativeimage.VMRuntime;

/// Starts the runtime of the native executable. Java takes its own options before `-jar`, and the
/// native executable takes them before the command: `trefoil -Xmx256m serve`. All other arguments
/// belong to the command. By default, a native executable would take every `-D...` and `-X...` away
/// from it, wherever they are.
final class NativeRuntime {

  /// Java's options for the heap, and the names that the runtime has for them.
  private static final Map<String, String> SIZES =
      Map.of("-Xms", "MinHeapSize", "-Xmx", "MaxHeapSize", "-Xmn", "MaxNewSize");

  private static final String PREFIX = "-X";

  private NativeRuntime() {}

  /// Starts the runtime with the options at the beginning of the command line.
  ///
  /// @return the arguments after them
  /// @throws IllegalArgumentException if an option is unknown or wrong; the runtime is started
  ///   then, too
  static List<String> start(String... arguments) {
    try {
      sizes(arguments).forEach(RuntimeOptions::set);
    } finally {
      VMRuntime.initialize();
    }
    return withoutOptions(arguments);
  }

  /// The sizes that are set at the beginning of the command line, in bytes, by the runtime's names.
  ///
  /// @throws IllegalArgumentException if an option is unknown or has no size
  static Map<String, Long> sizes(String... arguments) {
    Map<String, Long> sizes = new LinkedHashMap<>();
    for (String argument : arguments) {
      if (!argument.startsWith(PREFIX)) {
        break;
      }
      String name = SIZES.get(argument.substring(0, Math.min(4, argument.length())));
      if (name == null) {
        throw new IllegalArgumentException(
            "the native executable does not know " + argument + "; it knows -Xms, -Xmx and -Xmn");
      }
      sizes.put(name, bytes(argument));
    }
    return sizes;
  }

  /// The arguments after the options for the runtime.
  static List<String> withoutOptions(String... arguments) {
    return Arrays.stream(arguments).dropWhile(argument -> argument.startsWith(PREFIX)).toList();
  }

  private static long bytes(String argument) {
    try {
      return new MemorySizeConverter().convert(argument.substring(4)).asLongValue();
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(argument + " has no size, as in -Xmx256m", e);
    }
  }
}
