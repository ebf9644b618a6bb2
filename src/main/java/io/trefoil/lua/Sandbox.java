package io.trefoil.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.trefoil.lua.LuaState.Api;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Supplier;

/// Runs Lua scripts, isolated from each other and from the process. Each thread has its own Lua
/// state, which is created for the thread's first script. Before every script, the state's memory
/// is reset to exactly what it was after `sandbox.lua` had run (see [LuaHeap]).
///
/// Lua raises an error with a `longjmp`. If that jump passed over a Java frame, or if a Java
/// exception left a callback into C, the process would crash. Two rules prevent this:
/// - Outside `lua_pcall` and the compiler, Java calls only those Lua functions that can fail solely
///   for lack of memory, and the allocator never refuses them. [LuaState] checks the memory limit
///   before each such call instead.
/// - A callback that must stop the script does not throw. It stores the reason, installs
///   `lua_error` as the hook of every instruction, and returns. If the script catches that error
///   with `pcall`, its next instruction raises it again, so the script cannot go on.
public final class Sandbox {

  /// How many bytes a script may allocate.
  public static final int MAX_BYTES = LuaHeap.MAX_BYTES;

  /// The maximum length of a script. Lua's compiler cannot be interrupted, and its time can grow
  /// with the square of the length.
  public static final int MAX_SOURCE_BYTES = 64 * 1024;

  /// How much processor time a script may use in Lua itself. A million ordinary steps need about a
  /// tenth of this, so it ends only scripts with slow steps. It must stay well below the timeout of
  /// a request, or the client would get a timeout instead of the script's error.
  public static final Duration MAX_PROCESSOR_TIME = Duration.ofMillis(250);

  private static final int COUNT_MASK = 8;
  private static final int INSTRUCTIONS_PER_HOOK = 128;
  private static final int STEPS_PER_RUN = 500;
  private static final int STEPS_PER_CALLBACK = 10;
  private static final int STEPS_PER_SOURCE_BYTE = 2;
  private static final int ALLOCATED_BYTES_PER_STEP = 32;

  /// Shorter scripts are compiled for each run. The simulator has only those, so its runs do not
  /// depend on each other.
  private static final int MIN_CACHED_SOURCE_BYTES = 512;

  private static final int MAX_CACHED_BYTES = 3 << 20;

  private static final ThreadLocal<Sandbox> OF_THREAD = new ThreadLocal<>();

  private final LuaHeap heap = new LuaHeap();
  private LuaState lua;

  /// The address at which C calls [#onHook].
  private long hook;

  /// The heap as `sandbox.lua` left it; null while the sandbox is still being set up.
  private byte[] fresh;

  /// For recent long scripts, the heap just after they were compiled. The least recently used comes
  /// first.
  private final SequencedMap<String, byte[]> compiled = new LinkedHashMap<>(16, 0.75f, true);

  private DeadlineMeter meter;
  private Host host;

  /// Why the current script must end; null while it may go on.
  private ScriptStopped stopped;

  /// Whether the allocator may refuse a request. A refusal raises a Lua error, which is safe only
  /// while no Java frame lies between the running code and the `lua_pcall` that catches it.
  private boolean mayFail;

  /// The "C" locale, in which scripts run. The JVM sets the process to the user's locale, in which
  /// Lua might print 0.5 as `0,5`.
  private final long plainLocale =
      CFunctions.call(CFunctions.ofSystem("newlocale"), 0, heap.stage("C\0"), 0, 0);

  private final long useLocale = CFunctions.ofSystem("uselocale");

  /// Implements the functions that `sandbox.lua` delegates to Java, such as `redis.call`.
  @FunctionalInterface
  public interface Host {
    /// Calls the named function with Lua values, and returns a Lua value.
    ///
    /// @throws LuaError to raise an error that the script can catch
    /// @throws ScriptStopped to end the script
    Object call(String function, List<Object> arguments);
  }

  /// How a script ended, unless it was [stopped][ScriptStopped].
  public sealed interface Ending {}

  /// The script returned a Lua value.
  public record Returned(Object value) implements Ending {}

  /// The script raised an error, and did not catch it.
  ///
  /// @param message begins with a code such as `ERR`
  /// @param line the line number in the script, or `?` if Lua does not know it
  public record Raised(String message, String line) implements Ending {}

  /// The script could not be compiled; `message` is the compiler's.
  public record Malformed(String message) implements Ending {}

  private Sandbox() {}

  /// Runs a script of at most [#MAX_SOURCE_BYTES].
  ///
  /// @param source one character for each byte
  /// @param globals a table with the fields `KEYS` and `ARGV`
  /// @param meter receives the steps of the script, and ends it when they are too many
  /// @throws ScriptStopped if it exceeds a limit, the host stops it, or Lua cannot be loaded
  public static Ending run(String source, LuaTable globals, Host host, StepMeter meter) {
    Sandbox sandbox = ofThread();
    return sandbox.compileThen(source, meter, () -> sandbox.execute(source, globals, host));
  }

  /// Like [#run], but only compiles the script. A well-formed script gives `Returned(null)`.
  public static Ending compile(String source, StepMeter meter) {
    return ofThread().compileThen(source, meter, () -> new Returned(null));
  }

  private static Sandbox ofThread() {
    if (OF_THREAD.get() == null) {
      try {
        SymbolLookup library = LuaLibrary.load();
        OF_THREAD.set(new Sandbox());
        OF_THREAD.get().open(library);
      } catch (RuntimeException | LinkageError failure) {
        OF_THREAD.remove();
        throw failure instanceof ScriptStopped known
            ? known
            : new ScriptStopped("ERR A node cannot load Lua: " + failure + ".");
      }
    }
    return OF_THREAD.get();
  }

  /// Creates the Lua state and runs `sandbox.lua`. That file returns the function which runs a
  /// script. The function stays on Lua's stack, so it is part of the snapshot.
  private void open(SymbolLookup library) {
    long[] callbacks = callbacks().stream().mapToLong(CFunctions::of).toArray();
    lua = new LuaState(library, heap, callbacks[0]);
    hook = callbacks[1];
    String source = new String(LuaLibrary.packaged(LuaLibrary.SANDBOX), ISO_8859_1);
    boolean isCompiled = lua.compile("sandbox", source);
    lua.call(Api.PUSHCCLOSURE, callbacks[2]);
    lua.call(Api.PUSHLIGHTUSERDATA, 0);
    if (!isCompiled || (int) lua.call(Api.PCALL, 2, 1, 0) != 0) {
      throw new IllegalStateException(lua.popAll(_ -> {}).toString());
    }
    fresh = heap.snapshot();
  }

  private Ending compileThen(String source, StepMeter steps, Supplier<Ending> next) {
    meter = new DeadlineMeter(steps);
    byte[] cached = compiled.get(source);
    meter.charge(
        STEPS_PER_RUN + (cached == null ? (long) STEPS_PER_SOURCE_BYTE * source.length() : 0));
    heap.restore(cached == null ? fresh : cached);
    stopped = null;
    lua.call(Api.SETHOOK, hook, COUNT_MASK, INSTRUCTIONS_PER_HOOK);
    long locale = CFunctions.call(useLocale, plainLocale, 0, 0, 0);
    try {
      return cached != null || compileAndKeep(source)
          ? next.get()
          : new Malformed((String) lua.read(2, 0, meter));
    } finally {
      host = null;
      CFunctions.call(useLocale, locale, 0, 0, 0);
    }
  }

  private boolean compileAndKeep(String source) {
    boolean isCompiled = protectedCall(() -> lua.compile("user_script", source));
    if (isCompiled
        && source.length() >= MIN_CACHED_SOURCE_BYTES
        && heap.used() <= MAX_CACHED_BYTES / 2) {
      compiled.put(source, heap.snapshot());
      while (compiled.entrySet().stream()
              .mapToInt(each -> each.getKey().length() + each.getValue().length)
              .sum()
          > MAX_CACHED_BYTES) {
        compiled.pollFirstEntry();
      }
    }
    return isCompiled;
  }

  private Ending execute(String source, LuaTable globals, Host host) {
    this.host = host;
    lua.push(globals, meter);
    lua.push(source.indexOf('\n') < 0, meter);
    boolean hasEnded = protectedCall(() -> (int) lua.call(Api.PCALL, 3, 2, 0) == 0);
    List<Object> results = lua.popAll(meter);
    if (!hasEnded) {
      throw new ScriptStopped("ERR The script failed: " + results.getFirst() + ".");
    }
    return results.getLast() instanceof String line
        ? new Raised((String) results.getFirst(), line)
        : new Returned(results.getFirst());
  }

  private boolean protectedCall(Supplier<Boolean> call) {
    mayFail = true;
    boolean isDone = call.get();
    mayFail = false;
    if (stopped != null) {
      throw stopped;
    }
    return isDone;
  }

  private void stop(Throwable cause) {
    if (stopped == null) {
      stopped =
          cause instanceof ScriptStopped known
              ? known
              : new ScriptStopped("ERR The script failed: " + cause + ".");
      lua.call(Api.SETHOOK, lua.address(Api.ERROR), COUNT_MASK, 1);
    }
  }

  /// The methods that C calls: the allocator, the hook, and the entry to the [Host]. All have the
  /// signature [CFunctions#shape], so some of their parameters are unused.
  private static List<MethodHandle> callbacks() {
    MethodType type =
        MethodType.methodType(long.class, long.class, long.class, long.class, long.class);
    try {
      return List.of(
          MethodHandles.lookup().findStatic(Sandbox.class, "onAllocation", type),
          MethodHandles.lookup().findStatic(Sandbox.class, "onHook", type),
          MethodHandles.lookup().findStatic(Sandbox.class, "onCall", type));
    } catch (ReflectiveOperationException failure) {
      throw new IllegalStateException(failure);
    }
  }

  /// Lua's allocator (`lua_Alloc`). Returns the block's address, or 0 to refuse. Freeing and
  /// shrinking do nothing, because the whole heap is reset before the next script.
  static long onAllocation(long unused, long block, long oldSize, long size) {
    if (size <= oldSize) {
      return size == 0 ? 0 : block;
    }
    Sandbox sandbox = OF_THREAD.get();
    boolean isGranted = sandbox.fresh == null || sandbox.admits(size) || !sandbox.mayFail;
    return isGranted ? sandbox.heap.grow(block, oldSize, size) : 0;
  }

  private boolean admits(long size) {
    try {
      heap.requireRoom(size);
      meter.charge(STEPS_PER_CALLBACK + size / ALLOCATED_BYTES_PER_STEP);
    } catch (Throwable failure) {
      stop(failure);
    }
    return stopped == null;
  }

  /// Lua calls this after every [#INSTRUCTIONS_PER_HOOK] instructions.
  static long onHook(long state, long unused1, long unused2, long unused3) {
    Sandbox sandbox = OF_THREAD.get();
    try {
      sandbox.meter.charge(STEPS_PER_CALLBACK + INSTRUCTIONS_PER_HOOK);
    } catch (Throwable failure) {
      sandbox.stop(failure);
    }
    return 0;
  }

  /// The function `host` of `sandbox.lua`. Lua's stack holds a function's name and arguments. They
  /// are replaced by `true` and the result, or by `false` and an error, which `sandbox.lua` raises.
  /// Returns the number of values on the stack.
  static long onCall(long state, long unused1, long unused2, long unused3) {
    Sandbox sandbox = OF_THREAD.get();
    sandbox.mayFail = false;
    try {
      sandbox.callHost();
      return 2;
    } catch (Throwable failure) {
      sandbox.stop(failure);
      return 0;
    } finally {
      sandbox.mayFail = true;
    }
  }

  private void callHost() {
    List<Object> arguments = lua.popAll(meter);
    String function = (String) arguments.removeFirst();
    try {
      Object result = meter.excluding(() -> host.call(function, arguments));
      lua.push(true, meter);
      lua.push(result, meter);
    } catch (LuaError error) {
      lua.push(false, meter);
      lua.push(error.value(), meter);
    }
  }
}
