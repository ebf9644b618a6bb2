package io.trefoil.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/// All memory of one Lua state, outside Java's heap. Blocks are allocated one after the other and
/// never freed. So a copy of the used part is a snapshot of the whole state, and restoring the
/// snapshot undoes everything that a script did.
///
/// The layout is [#MAX_BYTES] for blocks, then the [#RESERVE], then an area for [#stage].
final class LuaHeap {

  /// How many bytes a script may allocate in total, including its garbage.
  static final int MAX_BYTES = 16 << 20;

  /// The maximum size of a string or table, in bytes. It also bounds the time of one instruction.
  static final int LARGEST_BLOCK = (2 << 20) + 1024;

  /// Extra room beyond the limit. Allocations during a call from Java must not fail (see
  /// [Sandbox]), so the limit is checked only before the call, and one call can exceed it. At worst
  /// that call creates one block and doubles another.
  private static final int RESERVE = 4 * LARGEST_BLOCK;

  /// Lua 5.1.5 can write up to 200 values beyond the end of its stack (CVE-2014-5461). To make that
  /// harmless, each block of at least this many bytes is followed by this many spare bytes, which
  /// are copied along when the block grows. [LuaState] makes the stack large enough to get them.
  static final int SPARE = 4096;

  private static final int STAGE = MAX_BYTES + RESERVE;

  private final long base;
  private final ByteBuffer memory;
  private int used;

  /// Reserves the address range. The operating system supplies a page only when it is first used.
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

  /// Throws [ScriptStopped] if a new block of `size` bytes would exceed a limit.
  void requireRoom(long size) {
    if (size > LARGEST_BLOCK || used + size > MAX_BYTES) {
      throw new ScriptStopped(
          "ERR The script passed its limit of memory: 16 MiB in all, 2 MiB for a string or table.");
    }
  }

  /// Allocates a block, copies the block at address `old` into it unless `old` is 0, and returns
  /// the new address.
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

  /// Copies bytes to where C can read them, and returns their address. The next call of this method
  /// overwrites them.
  long stage(String bytes) {
    memory.put(STAGE, bytes.getBytes(ISO_8859_1));
    return base + STAGE;
  }

  String read(long address, int length) {
    byte[] bytes = new byte[length];
    memory.get((int) (address - base), bytes);
    return new String(bytes, ISO_8859_1);
  }

  int used() {
    return used;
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
