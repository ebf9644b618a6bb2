package io.trefoil.lua;

import static java.lang.foreign.ValueLayout.JAVA_DOUBLE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.graalvm.nativeimage.c.function.CFunctionPointer;
import org.graalvm.nativeimage.c.function.InvokeCFunctionPointer;
import org.graalvm.word.WordFactory;

/// Calls C functions by their address.
///
/// On the supported platforms, integer and pointer arguments are passed in registers, and a C
/// function ignores the registers that it does not need. So one signature, four `long`s to a
/// `long`, can call every function that has no `double`. If the function returns an `int`, the
/// caller must cast the result, because the upper half of the register is undefined.
///
/// In the native executable, method handles of `java.lang.foreign` are interpreted and slow. So
/// GraalVM's function pointers are used there instead.
@SuppressWarnings("restricted")
final class CFunctions {

  /// Set by [LuaLibraryFeature] while a native executable is built.
  static boolean isExecutable;

  private CFunctions() {}

  /// The one signature of all calls and callbacks without a `double`.
  static FunctionDescriptor shape() {
    return FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);
  }

  static long call(long function, long a, long b, long c, long d) {
    try {
      return isExecutable
          ? Pointers.call(function, a, b, c, d)
          : (long) Handles.CALL.invokeExact(MemorySegment.ofAddress(function), a, b, c, d);
    } catch (Throwable failure) {
      throw new IllegalStateException(failure);
    }
  }

  /// Calls a function that takes or returns a `double`, which is passed in a different register.
  static double callWithDouble(long function, long a, long b, double number) {
    try {
      return isExecutable
          ? Pointers.callWithDouble(function, a, b, number)
          : (double)
              Handles.WITH_DOUBLE.invokeExact(MemorySegment.ofAddress(function), a, b, number);
    } catch (Throwable failure) {
      throw new IllegalStateException(failure);
    }
  }

  /// The address of a function of the system's C library.
  static long ofSystem(String name) {
    return Linker.nativeLinker().defaultLookup().findOrThrow(name).address();
  }

  /// An address at which C can call a method that has the [#shape].
  static long of(MethodHandle method) {
    return Linker.nativeLinker().upcallStub(method, shape(), Arena.global()).address();
  }

  private static final class Handles {
    static final MethodHandle CALL = link(shape());
    static final MethodHandle WITH_DOUBLE =
        link(FunctionDescriptor.of(JAVA_DOUBLE, JAVA_LONG, JAVA_LONG, JAVA_DOUBLE));

    private static MethodHandle link(FunctionDescriptor shape) {
      return isExecutable ? null : Linker.nativeLinker().downcallHandle(shape);
    }
  }

  private static final class Pointers {
    interface Plain extends CFunctionPointer {
      @InvokeCFunctionPointer
      long call(long a, long b, long c, long d);
    }

    interface WithDouble extends CFunctionPointer {
      @InvokeCFunctionPointer
      double call(long a, long b, double number);
    }

    static long call(long function, long a, long b, long c, long d) {
      Plain pointer = WordFactory.pointer(function);
      return pointer.call(a, b, c, d);
    }

    static double callWithDouble(long function, long a, long b, double number) {
      WithDouble pointer = WordFactory.pointer(function);
      return pointer.call(a, b, number);
    }
  }
}
