package io.trefoil.cli.lock;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// What a process is started with. Each character of the texts stands for one byte, so that an
/// environment passes unchanged, whatever its encoding is.
///
/// @param words the program and its arguments
/// @param environment entries `NAME=value`
/// @param descriptors the open files that it inherits
record Invocation(List<String> words, List<String> environment, List<Integer> descriptors) {

  /// The launcher `trefoil` saves each variable that it may change under this prefix: its whole
  /// entry, or nothing if it was not set.
  private static final String SAVED = "_TREFOIL_CALLER_";

  private static final int F_GETFD = 1;

  /// A command with the environment and the descriptors that this process was started with. To be
  /// called before it opens connections.
  static Invocation inheriting(Libc libc, List<String> words) {
    List<Integer> inherited =
        openDescriptors().stream()
            .filter(each -> libc.call("fcntl", each, F_GETFD) == 0 && !belongsToJava(each))
            .toList();
    return new Invocation(List.of(), ownEnvironment(), inherited).running(words);
  }

  /// The descriptors of this process.
  static List<Integer> openDescriptors() {
    String[] names = new File(Libc.isLinux() ? "/proc/self/fd" : "/dev/fd").list();
    return names == null ? List.of(0, 1, 2) : Stream.of(names).map(Integer::valueOf).toList();
  }

  /// The same with another command, given as ordinary text.
  Invocation running(List<String> command) {
    return new Invocation(
        command.stream().map(Invocation::bytes).toList(), environment, descriptors);
  }

  /// The same for a script without `#!`, which only a shell runs.
  Invocation inShell() {
    Stream<String> shell = Stream.of("/bin/sh", "-c", "exec \"$@\"", "sh");
    return new Invocation(Stream.concat(shell, words.stream()).toList(), environment, descriptors);
  }

  /// The same without what the launcher has changed.
  Invocation asCalled() {
    Invocation called = this;
    for (String entry : environment) {
      if (entry.startsWith(SAVED)) {
        String[] saved = entry.split("=", 2);
        called = called.without(saved[0]).without(saved[0].substring(SAVED.length()));
        called = saved[1].isEmpty() ? called : called.withEntry(saved[1]);
      }
    }
    return called;
  }

  Invocation with(String name, String value) {
    return without(name).withEntry(bytes(name + "=" + value));
  }

  Invocation without(String name) {
    String start = name + "=";
    List<String> others = environment.stream().filter(each -> !each.startsWith(start)).toList();
    return new Invocation(words, others, descriptors);
  }

  Invocation withDescriptor(int descriptor) {
    return new Invocation(words, environment, plus(descriptors, descriptor));
  }

  private Invocation withEntry(String entry) {
    return new Invocation(words, plus(environment, entry), descriptors);
  }

  private static <T> List<T> plus(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  private static List<String> ownEnvironment() {
    try {
      String all = Files.readString(Path.of("/proc/self/environ"), ISO_8859_1);
      return all.isEmpty() ? List.of() : List.of(all.split("\0"));
    } catch (IOException _) {
      return System.getenv().entrySet().stream()
          .map(each -> bytes(each.getKey() + "=" + each.getValue()))
          .toList();
    }
  }

  /// Java does not mark the files with its classes as its own, nor the native executable its own
  /// file.
  private static boolean belongsToJava(int descriptor) {
    try {
      Path file = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor));
      Path program = Files.readSymbolicLink(Path.of("/proc/self/exe"));
      if (file.endsWith("lib/modules") || (descriptor > 2 && file.equals(program))) {
        return true;
      }
      Path jars = Path.of(System.getProperty("java.class.path", "")).toRealPath();
      return descriptor > 2
          && Files.isRegularFile(jars)
          && file.startsWith(jars.getParent())
          && file.toString().endsWith(".jar");
    } catch (IOException _) {
      return false;
    }
  }

  static String bytes(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }
}
