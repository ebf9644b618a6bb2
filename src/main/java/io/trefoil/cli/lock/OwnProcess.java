package io.trefoil.cli.lock;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Restarts this process, with the same id, arguments and inherited files (`execve`).
public final class OwnProcess {

  private OwnProcess() {}

  /// The arguments behind the name of Java or the native executable. Each character stands for one
  /// byte.
  public static List<String> arguments() {
    try {
      String[] words = Files.readString(Path.of("/proc/self/cmdline"), ISO_8859_1).split("\0", -1);
      return List.of(words).subList(1, words.length - 1);
    } catch (IOException _) {
      String[] words = ProcessHandle.current().info().arguments().orElseThrow();
      return List.of(words).stream().map(Invocation::bytes).toList();
    }
  }

  /// Returns only if the system refuses.
  ///
  /// @param options stand before the present arguments
  /// @param variables are added to the environment, unless it has them
  public static void restart(List<String> options, Map<String, String> variables) {
    var libc = new Libc();
    String program = ProcessHandle.current().info().command().orElseThrow();
    Invocation own = Invocation.inheriting(libc, List.of(program));
    for (String name : variables.keySet()) {
      own = own.with(name, System.getenv().getOrDefault(name, variables.get(name)));
    }
    List<String> words = new ArrayList<>(own.words());
    words.addAll(options);
    words.addAll(arguments());
    List<Integer> kept = own.descriptors().stream().filter(OwnProcess::isKept).toList();
    libc.exec(new Invocation(words, own.environment(), kept));
  }

  /// A socket belongs to an agent of Java, such as a debugger's, which will bind its port again.
  private static boolean isKept(int descriptor) {
    try {
      Path link = Path.of("/proc/self/fd/" + descriptor);
      return descriptor <= 2 || !Files.readSymbolicLink(link).toString().startsWith("socket:");
    } catch (IOException _) {
      return false;
    }
  }
}
