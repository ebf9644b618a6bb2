package io.trefoil.redis;

import java.util.List;
import java.util.function.BiFunction;

/// A command on keys. Its "words" are all that the client sent, beginning with the name.
///
/// @param name in capitals
/// @param arity the number of words; if negative, at least so many
/// @param writes whether it may write
/// @param function gets the arguments after the name
public record CommandSpec(
    String name,
    int arity,
    CommandGroup group,
    boolean writes,
    KeyPositions keys,
    BiFunction<Keyspace, Arguments, Reply> function) {
  private static final long WORK_PER_WORD = 250;

  /// Whether it takes so many words.
  public boolean accepts(int words) {
    return arity < 0 ? words >= -arity : words == arity;
  }

  /// Runs it. An error is a reply.
  public Reply run(Keyspace keyspace, List<Bytes> words) {
    if (!accepts(words.size())) {
      return CommandException.arity(name).reply();
    }
    try {
      for (Bytes word : words) {
        keyspace.budget().charge(WORK_PER_WORD + word.length());
      }
      return function.apply(keyspace, new Arguments(words, 1));
    } catch (CommandException e) {
      return e.reply();
    }
  }
}
