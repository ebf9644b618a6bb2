package io.trefoil.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/// All memory of one Lua state. Blocks are handed out one after the other, and never freed. So a
/// copy of the first bytes is the whole state, and to put it back undoes all that a script did.
final class LuaHeap {

  /// How much a script may allocate in all.
  static final int MAX_BYTES = 16 << 20;

  /// The largest string or table. It bounds the time of one instruction.
  static final int LARGEST_BLOCK = (2 << 20) + 1024;

  /// For the one call from Java that passes a bound, which must not fail (see [Sandbox]). At most
  /// it makes one block and doubles another.
  private static final int RESERVE = 4 * LARGEST_BLOCK;

  /// Lua 5.1.5 can write 200 values beyond its stack (CVE-2014-5461). So each block of at least
  /// this size, as the stack is, has as many spare bytes, which move with it.
  static final int SPARE = 4096;

  private static final int STAGE = MAX_BYTES + RESERVE;

  private final long base;
  private final ByteBuffer memory;
  private int used;

  /// The system gives a page only when it is first used.
  @SuppressWarnings("restricted")
  LuaHeap() {
    int size = STAGE + LARGEST_BLOCK;
    long free = CFunctions.ofSystem("free");
    base = CFunctions.call(CFunctions.ofSystem("malloc"), size, 0, 0, 0);
    if (base == 0) {
      throw new ScriptStopped("ERR A node has no memory for Lua.");
    }
    memory =
        MemorySegment.ofAddress(base)
            .reinterpret(size, Arena.ofAuto(), all -> CFunctions.call(free, all.address(), 0, 0, 0))
            .asByteBuffer();
  }

  /// Stops the script if a block would pass a bound.
  void requireRoom(long size) {
    if (size > LARGEST_BLOCK || used + size > MAX_BYTES) {
      throw new ScriptStopped(
          "ERR The script passed its limit of memory: 16 MiB in all, 2 MiB for a string or table.");
    }
  }

  /// The address of a new block that begins with the bytes of an old one, if there is one.
  long grow(long old, long oldSize, long size) {
    int at = used;
    used += withSpare(size) + 7 & ~7;
    if (old != 0) {
      memory.put(at, memory, (int) (old - base), withSpare(oldSize));
    }
    return base + at;
  }

  private static int withSpare(long size) {
    return (int) (size < SPARE ? size : size + SPARE);
  }

  /// Puts bytes where C can read them until the next call, and returns their address.
  long stage(String bytes) {
    memory.put(STAGE, bytes.getBytes(ISO_8859_1));
    return base + STAGE;
  }

  String read(long address, int length) {
    byte[] bytes = new byte[length];
    memory.get((int) (address - base), bytes);
    return new String(bytes, ISO_8859_1);
  }

  byte[] snapshot() {
    byte[] bytes = new byte[used];
    memory.get(0, bytes);
    return bytes;
  }

  void restore(byte[] snapshot) {
    memory.put(0, snapshot);
    used = snapshot.length;
  }
}
