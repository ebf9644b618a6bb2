package io.trefoil.redis;

import java.io.ByteArrayOutputStream;
import java.util.BitSet;

/// A pattern of KEYS and SCAN, over bytes: `*`, `?`, `[a-c]`, `[^a]`, and `\` before a literal.
///
/// It is matched by Shift-And (Baeza-Yates and Gonnet, 1992): bit i of the state says that the
/// first i elements match what was read. So each byte costs one step for every 64 elements.
public final class Glob {
  private static final int MAX_BYTES = 2_048;

  private final byte[] pattern;
  private final ByteArrayOutputStream prefix = new ByteArrayOutputStream();

  /// For each byte, the states that it leads out of, to the next one.
  private final long[][] advances;

  /// The states at a `*`, which outlast any byte.
  private final long[] stars;

  private int elements;

  /// Compiles a pattern.
  ///
  /// @throws CommandException if it has more than 2,048 bytes
  public Glob(Bytes source) {
    pattern = source.array();
    if (pattern.length > MAX_BYTES) {
      throw new CommandException("ERR a pattern has at most " + MAX_BYTES + " bytes");
    }
    stars = new long[pattern.length / Long.SIZE + 1];
    advances = new long[256][stars.length];
    boolean isLiteral = true;
    for (int i = 0; i < pattern.length; i++) {
      isLiteral &= "*?[".indexOf(at(i)) < 0;
      if (at(i) == '*') {
        stars[elements / Long.SIZE] |= 1L << elements;
      } else {
        i = readElement(i);
      }
      if (isLiteral) {
        prefix.write(at(i));
      }
    }
  }

  /// About its memory, in bytes.
  public int bytes() {
    return advances.length * (20 + Long.BYTES * stars.length);
  }

  /// What every match begins with.
  public Bytes prefix() {
    return Bytes.of(prefix.toByteArray());
  }

  /// What [#matches] costs, for [Slot#charge].
  public long work(Bytes text) {
    return 20 + 2L * stars.length * text.length();
  }

  /// Whether the whole text matches.
  public boolean matches(Bytes text) {
    long[] state = new long[stars.length];
    state[0] = 1;
    for (byte next : text.array()) {
      long carry = 0;
      for (int word = 0; word < state.length; word++) {
        long moving = state[word] & advances[next & 0xff][word];
        state[word] = (state[word] & stars[word]) | (moving << 1) | carry;
        carry = moving >>> (Long.SIZE - 1);
      }
    }
    return (state[elements / Long.SIZE] & (1L << elements)) != 0;
  }

  /// Adds the element that begins at `first`, and returns the index of its last byte.
  private int readElement(int first) {
    BitSet accepted = new BitSet();
    int last = at(first) == '\\' && at(first + 1) >= 0 ? first + 1 : first;
    switch (at(first)) {
      case '?' -> accepted.set(0, 256);
      case '[' -> last = readClass(first + 1, accepted);
      default -> accepted.set(at(last));
    }
    for (int each = accepted.nextSetBit(0); each >= 0; each = accepted.nextSetBit(each + 1)) {
      advances[each][elements / Long.SIZE] |= 1L << elements;
    }
    elements++;
    return last;
  }

  private int readClass(int first, BitSet accepted) {
    boolean isNegated = at(first) == '^';
    int i = isNegated ? first + 1 : first;
    for (; at(i) >= 0 && at(i) != ']'; i++) {
      if (at(i) == '\\' && at(i + 1) >= 0) {
        accepted.set(at(++i));
      } else if (at(i + 1) == '-' && at(i + 2) >= 0) {
        accepted.set(Math.min(at(i), at(i + 2)), Math.max(at(i), at(i + 2)) + 1);
        i += 2;
      } else {
        accepted.set(at(i));
      }
    }
    if (isNegated) {
      accepted.flip(0, 256);
    }
    return i;
  }

  /// A byte of the pattern; -1 after its end.
  private int at(int index) {
    return index < pattern.length ? pattern[index] & 0xff : -1;
  }
}
