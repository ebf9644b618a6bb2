package io.trefoil.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.trefoil.lua.LuaState.Api;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/// Runs scripts. Each thread has a state of its own, which is made for its first script. Every
/// script finds that state byte for byte as `sandbox.lua` has left it.
///
/// Lua raises an error by a jump, which must never pass a frame of Java, and an exception must
/// never leave a callback. Either would end the process. Therefore:
/// - Outside of `lua_pcall` and the compiler, Java calls only what fails for no reason but memory.
///   Such a call always gets its memory; [LuaState] checks the bounds before it.
/// - A callback that stops the script makes `lua_error` the hook of every instruction, and returns.
///   A script that catches this error gets it again with its next instruction.
public final class Sandbox {

  /// How many bytes a script may allocate.
  public static final int MAX_BYTES = LuaHeap.MAX_BYTES;

  /// The longest script. The compiler cannot be interrupted, and its time can grow with the square.
  public static final int MAX_SOURCE_BYTES = 16 * 1024;

  /// How much processor time a script may use. This is far more than a script needs for all its
  /// steps, even while Java still loads and compiles code, so it ends only scripts with slow steps.
  public static final Duration MAX_PROCESSOR_TIME = Duration.ofSeconds(1);

  private static final int COUNT_MASK = 8;
  private static final int INSTRUCTIONS_PER_HOOK = 128;
  private static final int STEPS_PER_RUN = 500;
  private static final int STEPS_PER_CALLBACK = 10;
  private static final int STEPS_PER_SOURCE_BYTE = 2;
  private static final int ALLOCATED_BYTES_PER_STEP = 32;

  private static final ThreadLocal<Sandbox> OF_THREAD = new ThreadLocal<>();

  private final LuaHeap heap = new LuaHeap();
  private LuaState lua;
  private long hook;
  private byte[] fresh;

  private StepMeter meter;
  private Host host;
  private ScriptStopped stopped;

  /// Whether only frames of C lie between here and the place that catches Lua's errors.
  private boolean mayFail;

  /// Java takes the user's locale, in which Lua might write 0.5 as `0,5`.
  private final long plainLocale =
      CFunctions.call(CFunctions.ofSystem("newlocale"), 0, heap.stage("C\0"), 0, 0);

  private final long useLocale = CFunctions.ofSystem("uselocale");

  /// The functions that `sandbox.lua` leaves to Java.
  @FunctionalInterface
  public interface Host {
    /// Returns a Lua value, or throws [LuaError] or [ScriptStopped].
    Object call(String function, List<Object> arguments);
  }

  /// How a script has ended by itself.
  public sealed interface Ending {}

  /// With a result.
  public record Returned(Object value) implements Ending {}

  /// With an error that it did not catch.
  ///
  /// @param message begins with a code such as `ERR`
  /// @param line a number, or `?`
  public record Raised(String message, String line) implements Ending {}

  /// It could not be compiled.
  public record Malformed(String message) implements Ending {}

  private Sandbox() {}

  /// Runs a script of at most [#MAX_SOURCE_BYTES].
  ///
  /// @param globals a table with the fields `KEYS` and `ARGV`
  /// @throws ScriptStopped if it passes a bound, the host stops it, or Lua cannot be loaded
  public static Ending run(String source, LuaTable globals, Host host, StepMeter meter) {
    Sandbox sandbox = ofThread();
    return sandbox.compileThen(source, meter, () -> sandbox.execute(source, globals, host));
  }

  /// As [#run], but it only compiles.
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

  /// Leaves on the stack the function that `sandbox.lua` returns.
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
    meter.charge(STEPS_PER_RUN + (long) STEPS_PER_SOURCE_BYTE * source.length());
    heap.restore(fresh);
    stopped = null;
    lua.call(Api.SETHOOK, hook, COUNT_MASK, INSTRUCTIONS_PER_HOOK);
    long locale = CFunctions.call(useLocale, plainLocale, 0, 0, 0);
    try {
      return protectedCall(() -> lua.compile("user_script", source))
          ? next.get()
          : new Malformed((String) lua.read(2, 0, meter));
    } finally {
      host = null;
      CFunctions.call(useLocale, locale, 0, 0, 0);
    }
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

  /// The allocator, the hook and the host's function, each with [CFunctions#shape].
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

  static long onHook(long state, long unused1, long unused2, long unused3) {
    Sandbox sandbox = OF_THREAD.get();
    try {
      sandbox.meter.charge(STEPS_PER_CALLBACK + INSTRUCTIONS_PER_HOOK);
    } catch (Throwable failure) {
      sandbox.stop(failure);
    }
    return 0;
  }

  /// Takes a function's name and arguments. Gives true and its result, or false and its error.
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
      Object result = host.call(function, arguments);
      lua.push(true, meter);
      lua.push(result, meter);
    } catch (LuaError error) {
      lua.push(false, meter);
      lua.push(error.value(), meter);
    }
  }
}
