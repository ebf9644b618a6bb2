package io.trefoil.lua;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Loads the shared library of Lua 5.1 that the luajava project publishes. The library is packaged
/// as a resource, but the operating system can load only files. So it is written to a file, loaded,
/// and deleted again. The node's own folder is tried first, because the temporary folder may be
/// read-only or forbid execution.
public final class LuaLibrary {

  static final String SANDBOX = "lua/sandbox.lua";

  private static volatile Path preferred;

  @GuardedBy("LuaLibrary.class")
  private static SymbolLookup loaded;

  private LuaLibrary() {}

  /// Sets the folder that is tried first. The library is loaded only when the first script runs.
  public static void prefer(Path folder) {
    preferred = folder;
  }

  /// Loads the library, once per process. After a failure the next call tries again.
  static synchronized SymbolLookup load() {
    if (loaded == null) {
      Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
      loaded = loadFrom(preferred == null ? List.of(temporary) : List.of(preferred, temporary));
    }
    return loaded;
  }

  @SuppressWarnings("restricted")
  static SymbolLookup loadFrom(List<Path> folders) {
    List<String> failures = new ArrayList<>();
    for (Path folder : folders) {
      try {
        Path copy = Files.createTempFile(folder, "lua", ".library");
        try {
          Files.write(copy, packaged(fileName()));
          return SymbolLookup.libraryLookup(copy, Arena.global());
        } finally {
          Files.delete(copy);
        }
      } catch (IOException | IllegalArgumentException failure) {
        failures.add(failure.toString());
      }
    }
    throw new ScriptStopped(
        "ERR A node cannot load Lua. It needs a folder in which it may write and execute a file: "
            + String.join("; ", failures)
            + ".");
  }

  static byte[] packaged(String name) {
    try (InputStream in = LuaLibrary.class.getResourceAsStream("/" + name)) {
      if (in == null) {
        throw new ScriptStopped("ERR A node cannot load Lua: its program lacks " + name + ".");
      }
      return in.readAllBytes();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /// The name of the library for this platform.
  static String fileName() {
    String arm = System.getProperty("os.arch").equals("aarch64") ? "arm" : "";
    boolean isMac = System.getProperty("os.name").startsWith("Mac");
    return "liblua51" + arm + "64" + (isMac ? ".dylib" : ".so");
  }
}
