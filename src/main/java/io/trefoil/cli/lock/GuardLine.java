package io.trefoil.cli.lock;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// One end of the socket between `trefoil lock` and its [CommandGuard]. Reading throws
/// [EOFException] once the other process has ended, however it did. Writing then does nothing.
record GuardLine(Libc libc, int descriptor) {

  /// How often both ends look at the time, in milliseconds.
  static final int STEP_MILLIS = 20;

  private static final int POLLIN = 1;

  /// What a [GuardNote] says, and what its number is.
  enum Topic {
    /// To the guard: the lock is held until this [System#nanoTime], which all processes share.
    HELD_UNTIL,
    /// To the guard: pass this signal on.
    SIGNAL,
    /// To the guard: the whole process group has got this signal.
    GROUP_SIGNAL,
    /// From the guard: all processes have ended, the command with this exit code.
    ENDED,
    /// From the guard: the command could not be started, because of this `errno`.
    NOT_STARTED,
    /// From the guard: the lock's time was over, and all processes were stopped.
    STOPPED
  }

  record GuardNote(Topic topic, long number) {}

  /// Whether something can be read within so many milliseconds.
  boolean isReadable(int millis) {
    try (Arena arena = Arena.ofConfined()) {
      long wanted = arena.allocateFrom(JAVA_INT, descriptor, POLLIN).address();
      return libc.call("poll", wanted, 1, millis) > 0;
    }
  }

  void send(Topic topic, long number) {
    write(ByteBuffer.allocate(1 + Long.BYTES).put((byte) topic.ordinal()).putLong(number));
  }

  /// The command is no argument of the guard: `pkill -f` for it would kill the guard, too.
  void send(Invocation command) {
    writeTexts(command.words());
    writeTexts(command.environment());
    writeTexts(command.descriptors().stream().map(String::valueOf).toList());
  }

  GuardNote note() throws EOFException {
    ByteBuffer bytes = read(1 + Long.BYTES);
    return new GuardNote(Topic.values()[bytes.get()], bytes.getLong());
  }

  Invocation command() throws EOFException {
    return new Invocation(
        readTexts(), readTexts(), readTexts().stream().map(Integer::valueOf).toList());
  }

  private void writeTexts(List<String> texts) {
    int size = texts.stream().mapToInt(text -> Integer.BYTES + text.length()).sum();
    ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + size).putInt(texts.size());
    texts.forEach(text -> bytes.putInt(text.length()).put(text.getBytes(ISO_8859_1)));
    write(bytes);
  }

  private List<String> readTexts() throws EOFException {
    List<String> texts = new ArrayList<>();
    for (int left = read(Integer.BYTES).getInt(); left > 0; left--) {
      texts.add(new String(read(read(Integer.BYTES).getInt()).array(), ISO_8859_1));
    }
    return texts;
  }

  private void write(ByteBuffer bytes) {
    try (Arena arena = Arena.ofConfined()) {
      var _ = transfer("write", arena.allocateFrom(JAVA_BYTE, bytes.array()));
    }
  }

  private ByteBuffer read(int size) throws EOFException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment bytes = arena.allocate(size);
      if (!transfer("read", bytes)) {
        throw new EOFException();
      }
      return ByteBuffer.wrap(bytes.toArray(JAVA_BYTE));
    }
  }

  private boolean transfer(String function, MemorySegment bytes) {
    for (long done = 0; done < bytes.byteSize(); ) {
      int count = libc.call(function, descriptor, bytes.address() + done, bytes.byteSize() - done);
      if (count <= 0) {
        return false;
      }
      done += count;
    }
    return true;
  }
}
