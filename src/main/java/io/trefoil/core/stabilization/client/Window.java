package io.trefoil.core.stabilization.client;

import io.trefoil.core.stabilization.protocol.StabilizationSettings;

/// How many parts of copies may be on their way at once: as many as fit into the memory for
/// [StabilizationSettings#sessions] full pages. Work on small parts mostly waits for answers, so
/// more of it must overlap. The size falls at once, and rises by one.
final class Window {

  /// How many times as many small parts as full pages may be on their way.
  private static final int MORE_IF_SMALL = 4;

  private final int least;
  private final long memoryBytes;
  private int size;

  Window(StabilizationSettings settings) {
    this.least = settings.sessions();
    this.memoryBytes = (long) least * settings.pageBytes();
    this.size = least;
  }

  int size() {
    return size;
  }

  /// Takes note of the size of a part that has arrived.
  void measured(long bytes) {
    long fitting = memoryBytes / Math.max(1, bytes);
    size = Math.clamp(Math.min(fitting, size + 1), least, MORE_IF_SMALL * least);
  }
}
