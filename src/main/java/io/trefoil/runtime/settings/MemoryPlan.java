package io.trefoil.runtime.settings;

import io.quarkus.runtime.ImageMode;
import io.trefoil.lua.Sandbox;
import io.trefoil.storage.FileDescriptors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;

/// How a node shares out its memory, `trefoil.memory` (docs/internals/overload.md). All sizes are
/// in bytes.
///
/// @param program code, classes, compilers, stacks, and what the C library wastes
/// @param scripts Lua's heap. It is the same in every plan: a script must end alike on all nodes
/// @param heap Java's heap, most of which is the [MemoryPool]
/// @param network Netty's buffers outside the heap
/// @param store RocksDB's cache with its write buffers, and the [#rowCache]
public record MemoryPlan(long program, long scripts, long heap, long network, long store) {

  /// The setting.
  public static final String KEY = "trefoil.memory";

  /// Its value outside of a container with a limit.
  public static final String USUAL = "512M";

  private static final long MIB = 1 << 20;
  private static final long MIN_BYTES = 384 * MIB;
  private static final long MIN_HEAP = 96 * MIB;
  private static final Pattern SIZE = Pattern.compile("(?i)(\\d{1,7}) ?([MG])i?B?");

  /// The plan of a process that has yet to get its heap.
  ///
  /// @throws InvalidSettingException if the size is malformed, too small, or more than there is
  public static MemoryPlan wanted(Config config) {
    long total =
        size(config.getOptionalValue(KEY, String.class), limitIn(Path.of("/sys/fs/cgroup")));
    long machine = machineBytes();
    if (total > machine && config.getOptionalValue(KEY, String.class).isPresent()) {
      throw new InvalidSettingException(
          KEY, "is %d MiB; the machine has only %d".formatted(total / MIB, machine / MIB));
    }
    String engine = config.getOptionalValue("trefoil.storage.engine", String.class).orElse("");
    return of(
        total,
        ImageMode.current() == ImageMode.NATIVE_RUN,
        engine.strip().equalsIgnoreCase("memory"));
  }

  /// The same with the heap that this process has.
  public static MemoryPlan ofThisProcess(Config config) {
    return wanted(config).withHeap(Runtime.getRuntime().maxMemory());
  }

  /// Shares out a size. Beyond 512 MiB most goes to the store: the heap holds only work under way.
  ///
  /// @param isDataInHeap whether the store is not RocksDB, so that its part goes to the heap
  public static MemoryPlan of(long total, boolean isNative, boolean isDataInHeap) {
    long program = (isNative ? 48 : 112) * MIB + total / 8;
    long rest = total - program - Sandbox.MAX_BYTES;
    long heap = Math.min(rest * 3 / 5, 112 * MIB + rest / 4) / MIB * MIB;
    long network = heap / 4;
    long store = isDataInHeap ? 0 : rest - heap - network;
    return new MemoryPlan(program, Sandbox.MAX_BYTES, rest - network - store, network, store);
  }

  MemoryPlan withHeap(long bytes) {
    if (bytes < MIN_HEAP) {
      throw new InvalidSettingException(
          "The heap",
          "has %d MiB, and a node needs %d; leave out -Xmx, and set %s"
              .formatted(bytes / MIB, MIN_HEAP / MIB, KEY));
    }
    return new MemoryPlan(program, scripts, bytes, network, store);
  }

  static long size(Optional<String> given, OptionalLong limit) {
    long bytes = given.map(MemoryPlan::parse).orElse(limit.orElse(parse(USUAL)));
    if (bytes < MIN_BYTES) {
      throw new InvalidSettingException(
          given.isPresent() ? KEY : "The container's limit of memory",
          "is %d MiB; a node needs at least %d MiB".formatted(bytes / MIB, MIN_BYTES / MIB));
    }
    if (bytes > limit.orElse(bytes)) {
      throw new InvalidSettingException(
          KEY,
          "is %d MiB; the container has only %d".formatted(bytes / MIB, limit.getAsLong() / MIB));
    }
    return bytes;
  }

  private static long parse(String text) {
    Matcher size = SIZE.matcher(text.strip());
    if (!size.matches()) {
      throw new InvalidSettingException(
          KEY, "is '" + text + "'; it must be a size such as 512M or 4G");
    }
    return Long.parseLong(size.group(1)) << (size.group(2).equalsIgnoreCase("G") ? 30 : 20);
  }

  /// The limit of a control group. For none, version 2 says `max`, and version 1 has 19 digits.
  static OptionalLong limitIn(Path group) {
    for (String file : List.of("memory.max", "memory/memory.limit_in_bytes")) {
      try {
        String limit = Files.readString(group.resolve(file)).strip();
        if (limit.matches("\\d{1,18}")) {
          return OptionalLong.of(Long.parseLong(limit));
        }
      } catch (IOException _) {
        // The other version, or not Linux.
      }
    }
    return OptionalLong.empty();
  }

  /// Without Linux's file, any size passes.
  private static long machineBytes() {
    try {
      Matcher total =
          Pattern.compile("MemTotal: +(\\d+) kB")
              .matcher(Files.readString(Path.of("/proc/meminfo")));
      return total.find() ? Long.parseLong(total.group(1)) << 10 : Long.MAX_VALUE;
    } catch (IOException _) {
      return Long.MAX_VALUE;
    }
  }

  /// The sum of the parts.
  public long total() {
    return program + scripts + heap + network + store;
  }

  /// The part of the store's memory that holds small registers: two fifths, and at most 1 GiB. It
  /// is also at most half as large as the heap, because Java by default allows direct buffers only
  /// as much memory as the heap has.
  public int rowCache() {
    return (int) Math.min(Math.min(store * 2 / 5, heap / 2), 1L << 30);
  }

  /// The limit of the cache of decoded collections. It needs no part of the pool, because the
  /// garbage collector empties it before the heap is full.
  public long collections() {
    return heap / 12;
  }

  /// How many connections of clients a process serves by default. Each needs a file descriptor.
  static int connections(long heap, FileDescriptors descriptors) {
    return (int) Math.min(descriptors.forClients(), heap / (8 << 10));
  }

  /// The plan as a line of the log.
  @Override
  public String toString() {
    return "%d MiB: program %d, scripts %d, heap %d, network %d, store %d"
        .formatted(
            total() / MIB, program / MIB, scripts / MIB, heap / MIB, network / MIB, store / MIB);
  }
}
