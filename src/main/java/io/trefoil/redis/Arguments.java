package io.trefoil.redis;

import java.util.List;
import java.util.Locale;

/// The arguments of a command, read from left to right. What is missing or malformed is a
/// [CommandException] with the text of Redis.
public final class Arguments {
  private final List<Bytes> words;
  private int position;

  /// Reads a command from the word with index `first` on. The word with index 0 is its name.
  public Arguments(List<Bytes> words, int first) {
    this.words = words;
    this.position = first;
  }

  /// The command's name in small letters, as errors quote it.
  public String command() {
    return words.getFirst().text().toLowerCase(Locale.ROOT);
  }

  /// How many are left.
  public int remaining() {
    return words.size() - position;
  }

  /// Whether any is left.
  public boolean hasNext() {
    return remaining() > 0;
  }

  /// The next one, which stays the next.
  public Bytes peek() {
    if (!hasNext()) {
      throw CommandException.syntax();
    }
    return words.get(position);
  }

  /// Takes the next one.
  public Bytes next() {
    Bytes word = peek();
    position++;
    return word;
  }

  /// Takes a whole number.
  public long nextLong() {
    return Numbers.toLong(next());
  }

  /// Takes a double, which may be infinite.
  public double nextDouble() {
    return Numbers.parseDouble(next()).orElseThrow(() -> new CommandException(Numbers.NOT_A_FLOAT));
  }

  /// Takes the next one if it is this option, in any case.
  public boolean accept(String option) {
    boolean isNext = hasNext() && peek().is(option);
    if (isNext) {
      position++;
    }
    return isNext;
  }

  /// Takes one of two options, and says whether it is the second.
  public boolean nextIsSecondOf(String first, String second) {
    Bytes word = next();
    if (!word.is(first) && !word.is(second)) {
      throw CommandException.syntax();
    }
    return word.is(second);
  }

  /// Takes so many.
  public List<Bytes> take(long count) {
    if (count > remaining()) {
      throw CommandException.syntax();
    }
    position += (int) count;
    return words.subList(position - (int) count, position);
  }

  /// Takes all that are left.
  public List<Bytes> rest() {
    List<Bytes> rest = words.subList(position, words.size());
    position = words.size();
    return rest;
  }

  /// Refuses any that are left.
  public void end() {
    if (hasNext()) {
      throw CommandException.syntax();
    }
  }
}
