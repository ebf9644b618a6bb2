package io.trefoil.lua;

import java.lang.foreign.SymbolLookup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// A `lua_State` with the functions of Lua's C interface (Lua 5.1 Reference Manual, section 3).
final class LuaState {

  /// The C functions that are used, named without their prefix `lua_`.
  enum Api {
    CHECKSTACK,
    CPCALL,
    CREATETABLE,
    ERROR,
    GC,
    GETTOP,
    NEWSTATE,
    NEXT,
    OBJLEN,
    PCALL,
    PUSHBOOLEAN,
    PUSHCCLOSURE,
    PUSHLIGHTUSERDATA,
    PUSHLSTRING,
    PUSHNIL,
    PUSHNUMBER,
    RAWSET,
    RAWSETI,
    SETHOOK,
    SETTOP,
    TOBOOLEAN,
    TOLSTRING,
    TONUMBER,
    TYPE
  }

  /// How deep tables may be nested when they pass between Lua and Java.
  static final int DEEPEST = 64;

  private static final int NIL = 0;
  private static final int BOOLEAN = 1;
  private static final int LIGHT_USERDATA = 2;
  private static final int NUMBER = 3;
  private static final int STRING = 4;
  private static final int TABLE = 5;
  private static final int GC_STOP = 0;

  private static final int STEPS_PER_VALUE = 10;
  private static final int BYTES_PER_STEP = 8;

  private final long[] functions;
  private final long loadBuffer;
  private final LuaHeap heap;
  private final long state;

  /// Creates a state whose garbage collector is off, and which has no libraries for files,
  /// processes or modules.
  ///
  /// @param allocator the address of a `lua_Alloc` function that allocates from `heap`
  LuaState(SymbolLookup library, LuaHeap heap, long allocator) {
    this.heap = heap;
    functions =
        Stream.of(Api.values())
            .map(function -> "lua_" + function.name().toLowerCase(Locale.ROOT))
            .mapToLong(name -> library.findOrThrow(name).address())
            .toArray();
    loadBuffer = library.findOrThrow("luaL_loadbuffer").address();
    state = CFunctions.call(address(Api.NEWSTATE), allocator, 0, 0, 0);
    call(Api.GC, GC_STOP);
    call(Api.CHECKSTACK, LuaHeap.SPARE / Long.BYTES);
    for (String name : List.of("base", "string", "table", "math", "debug")) {
      call(Api.CPCALL, library.findOrThrow("luaopen_" + name).address());
    }
    // Java links this signature at its first call. Do that now, before a script's deadline runs.
    CFunctions.callWithDouble(address(Api.TONUMBER), state, 1, 0);
  }

  long address(Api function) {
    return functions[function.ordinal()];
  }

  int call(Api function, long a) {
    return (int) call(function, a, 0, 0);
  }

  long call(Api function, long a, long b, long c) {
    return CFunctions.call(address(function), state, a, b, c);
  }

  /// Compiles a script. Pushes the function and returns true, or pushes the compiler's error
  /// message and returns false.
  boolean compile(String name, String source) {
    // Lua loads text that begins with an escape character as bytecode, which it does not verify.
    // The leading space rules that out.
    String text = " " + source;
    long at = heap.stage(text + "@" + name + "\0");
    return (int) CFunctions.call(loadBuffer, state, at, text.length(), at + text.length()) == 0;
  }

  /// Pushes a copy of a value. The keys of its tables must not be null or NaN.
  void push(Object value, StepMeter meter) {
    meter.charge(STEPS_PER_VALUE);
    heap.requireRoom(0);
    switch (value) {
      case null -> call(Api.PUSHNIL, 0);
      case Boolean truth -> call(Api.PUSHBOOLEAN, truth ? 1 : 0);
      case Double number -> CFunctions.callWithDouble(address(Api.PUSHNUMBER), state, 0, number);
      case String text -> {
        heap.requireRoom(text.length());
        meter.charge(text.length() / BYTES_PER_STEP);
        call(Api.PUSHLSTRING, heap.stage(text), text.length(), 0);
      }
      case LuaTable table -> pushTable(table, meter);
      case OpaqueValue _ -> call(Api.PUSHLIGHTUSERDATA, 0);
      default -> throw new IllegalArgumentException("no Lua value: " + value);
    }
  }

  private void pushTable(LuaTable table, StepMeter meter) {
    requireStack();
    heap.requireRoom(16L * table.items().size() + 80L * table.fields().size());
    call(Api.CREATETABLE, table.items().size(), table.fields().size(), 0);
    int index = 0;
    for (Object item : table.items()) {
      push(item, meter);
      call(Api.RAWSETI, -2, ++index, 0);
    }
    for (Map.Entry<?, ?> field : table.fields().entrySet()) {
      push(field.getKey(), meter);
      push(field.getValue(), meter);
      call(Api.RAWSET, -3);
    }
  }

  /// Removes all values from the stack, and returns copies of them, the lowest first.
  List<Object> popAll(StepMeter meter) {
    int count = call(Api.GETTOP, 0);
    List<Object> values = new ArrayList<>(count);
    for (int index = 1; index <= count; index++) {
      values.add(read(index, 0, meter));
    }
    call(Api.SETTOP, 0);
    return values;
  }

  /// Copies the value at a positive index of the stack.
  Object read(int index, int depth, StepMeter meter) {
    meter.charge(STEPS_PER_VALUE);
    return switch (call(Api.TYPE, index)) {
      case NIL -> null;
      case BOOLEAN -> call(Api.TOBOOLEAN, index) != 0;
      case LIGHT_USERDATA -> OpaqueValue.JSON_NULL;
      case NUMBER -> CFunctions.callWithDouble(address(Api.TONUMBER), state, index, 0);
      case STRING -> {
        int length = call(Api.OBJLEN, index);
        meter.charge(length / BYTES_PER_STEP);
        yield heap.read(call(Api.TOLSTRING, index, 0, 0), length);
      }
      case TABLE -> readTable(index, depth + 1, meter);
      default -> OpaqueValue.FUNCTION;
    };
  }

  private LuaTable readTable(int index, int depth, StepMeter meter) {
    if (depth > DEEPEST) {
      throw new ScriptStopped("ERR The script passed its limit of " + DEEPEST + " nested tables.");
    }
    requireStack();
    List<Object> items = new ArrayList<>();
    Map<Object, Object> fields = new LinkedHashMap<>();
    call(Api.PUSHNIL, 0);
    int top = call(Api.GETTOP, 0);
    while (call(Api.NEXT, index) != 0) {
      Object key = read(top, depth, meter);
      Object value = read(top + 1, depth, meter);
      if (key instanceof Double number && number == items.size() + 1) {
        items.add(value);
      } else {
        fields.put(key, value);
      }
      call(Api.SETTOP, top);
    }
    while (fields.containsKey(items.size() + 1.0)) {
      items.add(fields.remove(items.size() + 1.0));
    }
    return new LuaTable(items, fields);
  }

  /// Grows Lua's stack, if needed, so that it can take a table, a key and a value.
  private void requireStack() {
    heap.requireRoom(0);
    if (call(Api.CHECKSTACK, 4) == 0) {
      throw new ScriptStopped("ERR The script passed its limit of arguments in a call.");
    }
  }
}
